package io.starling.mqtt.bridge;

import io.netty.buffer.ByteBuf;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.kit.outbox.Pacing;
import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.LossCause;
import io.starling.kit.rule.OutgoingEntry;
import io.starling.kit.rule.OutgoingEntry.OnFailure;
import io.starling.kit.rule.OutgoingEvents;
import io.starling.kit.rule.OutgoingEvents.Item;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleCounts;
import io.starling.mqtt.bridge.RefusalJudge.Refused;
import io.starling.mqtt.packet.BrokerCode;
import io.starling.mqtt.packet.BrokerCode.Fault;
import io.starling.mqtt.packet.BrokerPacket;
import io.starling.mqtt.packet.BrokerReason;
import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.PacketEncoder;
import io.starling.mqtt.packet.Version;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.topic.Topic;
import io.starling.router.history.api.Place;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Outlet;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One outgoing entry. It turns events into messages, and acts on the broker's answers. A {@link
 * RefusalJudge} decides whether a refused message waits or fails.
 *
 * <p>Some brokers refuse a message by closing the connection, which looks like a network failure.
 * If that happens twice to the same messages, they are <i>suspects</i>, and each is sent alone. One
 * that ends three connections alone has failed. The entry pauses for longer after each of these
 * ends, so that it cannot keep the rule's other entries disconnected.
 *
 * <p>Threads: belongs to the rule's event loop, except for {@link #events} and {@link #addTo}.
 */
final class OutgoingTopic {

  /** The pauses before a packet that may end the connection again. */
  static final Backoff AFTER_DISCONNECT =
      Backoff.doubling(Duration.ofMillis(500), Duration.ofMinutes(1));

  private static final Pacing PACING = new Pacing(1, 1, Duration.ofSeconds(30));
  private static final int DISCONNECTS_TO_FAIL = 3;

  /** Starling refuses a message with this text after delivering it, so a retry would repeat it. */
  private static final String NOT_RETAINED = Outlet.Failure.NOT_RETAINED.reason();

  private static final int[] NO_SUBSCRIPTION_IDS = {};

  private final MqttRule.Out entry;
  private final RuleContext context;
  private final Executor loop;
  private final Runnable wake;
  private final Random random = new Random();

  /** The broker accepts the connection even if it then refuses or ignores every message. */
  private final Contact deliveries = Contact.onDemand(System::nanoTime);

  private RefusalJudge<Item> judge;
  private volatile OutgoingEvents events;
  private PacketEncoder encoder = PacketEncoder.of(Version.V5);
  private boolean canRetain;
  private volatile boolean lacksQos;

  /** The number of the last event that was in flight when the broker ended a connection. */
  private long lastSuspect = -1;

  private boolean sendsSuspectsAlone;

  /** How many connections that event has ended alone, except those left to the judge. */
  private int strikes;

  /** How many connections have ended since the broker last accepted a message. */
  private int disconnects;

  private long resumeAt = System.nanoTime();
  private int deadLettersUnderWay;
  private boolean isStopping;

  OutgoingTopic(
      MqttRule.Out entry,
      RuleContext context,
      Map<String, String> checkpoint,
      Executor loop,
      Runnable wake) {
    this.entry = entry;
    this.context = context;
    this.loop = loop;
    this.wake = wake;
    this.events = OutgoingEvents.open(context, entry, checkpoint, PACING, wake);
    this.judge = judgeOf(events);
  }

  private static RefusalJudge<Item> judgeOf(OutgoingEvents events) {
    OutgoingEntry entry = events.entry();
    boolean keepsOrder = entry.deadLetter() == null && entry.onFailure() == OnFailure.RETRY;
    return new RefusalJudge<>(events.outbox(), events::retry, keepsOrder, System::nanoTime);
  }

  OutgoingEvents events() {
    return events;
  }

  int qos() {
    return entry.qos();
  }

  void connected(Version version, BrokerPacket.Limits limits) {
    encoder = new PacketEncoder(version, limits.maximumPacketSize(), false);
    canRetain = limits.retains();
    lacksQos = limits.maximumQos() < entry.qos();
  }

  // ---------------------------------------------------------------------------------- sending

  /** Returns the event to send now, or null. */
  @Nullable Entry<Item> next(long now) {
    judge.checkIdle();
    return maySend(now) ? events.next() : null;
  }

  /** Returns whether events wait only for the answers to earlier messages. */
  boolean isReady() {
    Outbox<Item, Place> outbox = events.outbox();
    return maySend(System.nanoTime()) && outbox.hasQueued() && outbox.pause().isZero();
  }

  /** Durable events can wait for the next job. */
  private boolean maySend(long now) {
    return !lacksQos
        && deadLettersUnderWay == 0
        && now - resumeAt >= 0
        && !(isStopping && entry.isDurable());
  }

  boolean isSuspect(Entry<Item> item) {
    return sendsSuspectsAlone && item.number() <= lastSuspect;
  }

  /** Appends an event's PUBLISH. Returns false if the event has failed or expired instead. */
  boolean write(Entry<Item> item, int packetId, BrokerChannel channel) {
    KeptEvent event = item.message().event();
    Topic topic = entry.mapping().toRemote(event.topic());
    MqttMessage message =
        topic == null
            ? null
            : Attributes.toMessage(topic, event.attributes(), event.payload(), false);
    if (message == null) {
      // Any publisher can cause this, and it says nothing about the broker.
      setAside(item, "MQTT cannot express its " + (topic == null ? "topic" : "payload"));
      return false;
    }
    long expiry = message.properties().expirySeconds();
    if (expiry != MessageProperties.ABSENT) {
      expiry -= Math.max(0, System.currentTimeMillis() - item.message().unixMillis()) / 1000;
      if (expiry < 0) {
        drop(item, MqttBridgeLosses.MESSAGE_EXPIRED, "it has expired");
        return false;
      }
    }
    boolean retain = Objects.requireNonNullElse(entry.retain(), message.retain());
    Delivery delivery = new Delivery(message, entry.qos(), retain, NO_SUBSCRIPTION_IDS);
    String excess = excess(delivery);
    if (excess != null) {
      fail(item, excess);
      return false;
    }
    events.outbox().send(item);
    ByteBuf out = channel.output();
    encoder.publishHeader(out, delivery, new PacketEncoder.Envelope(packetId, 0, false, expiry));
    out.writeBytes(message.payload());
    return true;
  }

  /** Returns which of the broker's limits a message exceeds, or null. */
  private @Nullable String excess(Delivery delivery) {
    if (delivery.retain() && !canRetain) {
      return "the broker retains no messages, so the entry needs retain: false";
    }
    int size = encoder.publishSize(delivery);
    return size > encoder.sizeMax()
        ? "it has " + size + " bytes, and the broker's limit is " + encoder.sizeMax()
        : null;
  }

  // ---------------------------------------------------------------------------------- answers

  void answered(Entry<Item> item, BrokerReason reason) {
    if (!reason.isFailure()) {
      confirmed(item);
    } else if (NOT_RETAINED.equals(reason.text())) {
      deliveries.requestFailed(NOT_RETAINED);
      drop(item, MqttBridgeLosses.NOT_RETAINED, NOT_RETAINED);
    } else {
      String problem = "the broker refuses it: " + reason;
      if (!takesDetour(item, reason, problem)) {
        refused(item, Refused.with(reason), problem);
      }
    }
  }

  /** Returns whether the event's topic is forbidden, and other topics do not wait for it. */
  private boolean takesDetour(Entry<Item> item, @Nullable BrokerReason reason, String problem) {
    if (reason == null || !reason.is(BrokerCode.NOT_AUTHORIZED)) {
      return false;
    }
    judge.forget(item);
    return events.forbidden(item, problem);
  }

  void confirmed(Entry<Item> item) {
    disconnects = 0;
    deliveries.succeeded();
    events.confirmed(item);
    judge.accepted(item);
  }

  /**
   * The broker has not answered a message in time.
   *
   * @param wasRead whether it has answered a later ping, which rules out a slow or dead line
   */
  void unanswered(Entry<Item> item, Duration time, boolean wasRead) {
    String problem = "the broker has not answered a message for " + DurationText.of(time);
    if (wasRead) {
      problem += "; if it limits messages per second, set the connection's rate";
      refused(item, Refused.BY_SILENCE, problem);
    }
    deliveries.failed(problem);
  }

  private void refused(Entry<Item> item, Refused refusal, String problem) {
    if (judge.retries(item, refusal, problem)) {
      context.counts().countResent();
    } else {
      fail(item, problem);
    }
  }

  private void drop(Entry<Item> item, LossCause cause, String reason) {
    judge.forget(item);
    events.drop(item, cause, reason);
  }

  private void fail(Entry<Item> item, String reason) {
    deliveries.requestFailed("a message has failed: " + reason);
    setAside(item, reason);
  }

  private void setAside(Entry<Item> item, String reason) {
    judge.forget(item);
    if (entry.deadLetter() == null) {
      var _ = events.fail(item, reason, RefusalJudge.AFTER_REFUSAL, loop);
      return;
    }
    deadLettersUnderWay++;
    events.outbox().hold(item);
    var _ =
        events
            .fail(item, reason, RefusalJudge.AFTER_REFUSAL, loop)
            .whenCompleteAsync(
                (_, _) -> {
                  deadLettersUnderWay--;
                  wake.run();
                },
                loop);
  }

  // ---------------------------------------------------------------------- ends of connections

  /**
   * The broker has ended a connection on which only this message was in flight.
   *
   * @param stated the reason in its DISCONNECT; null if it has sent none
   */
  void blame(Entry<Item> item, @Nullable BrokerReason stated, String reason) {
    strikes = item.number() == lastSuspect ? strikes : 0;
    lastSuspect = item.number();
    sendsSuspectsAlone = true;
    pause(reason);
    String problem = "each time it is sent, " + reason;
    if (stated != null && stated.fault() == Fault.UNKNOWN) {
      refused(item, Refused.with(stated), problem);
    } else if (++strikes >= DISCONNECTS_TO_FAIL && !takesDetour(item, stated, problem)) {
      fail(item, problem);
    }
  }

  /** The broker has ended a connection on which several messages were in flight. */
  void suspectAllInFlight(String reason) {
    List<Entry<Item>> sent = events.outbox().entries().stream().filter(Entry::isInFlight).toList();
    if (sent.isEmpty()) {
      return;
    }
    if (entry.qos() == 0) {
      pause(reason);
    } else {
      sendsSuspectsAlone = sent.getFirst().number() <= lastSuspect;
      lastSuspect = sent.getLast().number();
      strikes = 0;
    }
  }

  private void pause(String reason) {
    deliveries.requestFailed("after a message, " + reason);
    resumeAt = System.nanoTime() + AFTER_DISCONNECT.delay(++disconnects, random).toNanos();
  }

  /** Gives up a QoS 0 message that was in flight. */
  void abandon(Entry<Item> item) {
    events.drop(item, MqttBridgeLosses.DISCONNECTED, "the broker may not have received it");
  }

  void disconnected() {
    events.outbox().rewind();
  }

  void yieldMemory(Runnable disconnect) {
    OutgoingEvents stalled = events;
    if (deadLettersUnderWay == 0 && stalled.mustYield()) {
      if (stalled.outbox().inFlight() > 0) {
        disconnect.run();
      }
      stalled.stop();
      stalled.close();
      events = stalled.successor(wake);
      lastSuspect = -1; // The successor numbers its events from the start.
      judge = judgeOf(events);
    }
  }

  void stop() {
    isStopping = true;
    events.stop();
  }

  boolean isDrained() {
    return deadLettersUnderWay == 0 && !isReady();
  }

  void addTo(Evidence evidence) {
    OutgoingEvents present = events;
    Outbox.Blocker<Item> blocker = present.outbox().blocker();
    Evidence own = new Evidence().connecting(!present.isReading()).obstacle(present.readProblem());
    if (lacksQos) {
      own.obstacle("the broker accepts only QoS 0; set qos: 0 to accept that");
    } else if (blocker != null) {
      own.obstacle(RuleCounts.shorten(blocker.problem()));
    } else {
      own.partner(deliveries);
    }
    evidence.part("topic " + entry.topic(), own);
  }
}
