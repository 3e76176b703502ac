package io.starling.mqtt.bridge;

import io.starling.kit.report.Evidence;
import io.starling.kit.rule.RealmMark;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleCounts;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.PacketEncoder;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.packet.Version;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.payload.Conversion;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.topic.Topic;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.RefusalKind;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the messages of one connection as events, in order and in batches. A message is
 * acknowledged after its event is routed and, if its topic is durable, on disk. Acknowledgements
 * keep the order of the messages, as MQTT requires.
 *
 * <p>A message that cannot be published must not wait, because the broker would drop the valid ones
 * after it. Without {@code dead_letter}, it goes to the rule's {@linkplain MqttRule#ownDeadLetters
 * own topic}, whose history is created for the first such message.
 *
 * <p>With 2 MiB unacknowledged, the connection stops reading. It then cannot see the broker's
 * acknowledgements either, so outgoing messages wait too.
 *
 * <p>The bridge never asks for QoS 2, but some brokers send it anyway. Such a message gets the
 * answers of QoS 2 and the guarantee of QoS 1.
 *
 * <p>Threads: belongs to the rule's event loop, except for {@link #size} and {@link #evidence}.
 */
final class IncomingFlow {

  /** The bytes that a connection can hold even if the realm's memory budget is used up. */
  static final int GUARANTEED_BYTES = 32 << 10;

  private static final int READ_AHEAD_BYTES = 2 << 20;
  private static final int OVERHEAD_BYTES = 512;

  /** A message is held as a packet, as a payload, and as arguments. */
  private static final int COPIES = 3;

  private static final Backoff AFTER_REFUSAL =
      Backoff.doubling(Duration.ofMillis(50), Duration.ofSeconds(5));

  /** A subscriber to all topics must not get what a contract has refused. */
  private static final PublishOptions ONLY_HISTORY =
      PublishOptions.DEFAULT.withReceivers(new Receivers(null, null, null, null, null, Set.of()));

  /** A message that is not acknowledged yet. */
  private static final class Unacknowledged {
    final int packetId;
    final int qos;
    final long bytes;

    /** The message as the broker has sent it; null if it cannot be read. */
    @Nullable MqttMessage received;

    /** The event still to publish; null when the message only needs its acknowledgement. */
    @Nullable IngressEvent event;

    @Nullable Uri deadLetterTopic;

    /** Whether the event goes to the rule's own topic for dead letters. */
    boolean isOwnLetter;

    /** Why the message is given up, or goes to the dead-letter topic. */
    @Nullable String failure;

    Unacknowledged(int packetId, int qos, long bytes) {
      this.packetId = packetId;
      this.qos = qos;
      this.bytes = bytes;
    }
  }

  private final MqttRule rule;
  private final RuleContext context;
  private final RemoteSubscriptions subscriptions;
  private final Executor loop;
  private final Runnable wake;
  private final PacketEncoder encoder;
  private final List<Object> route;
  private final Reservation memory;
  private final Queue<Unacknowledged> messages = new ArrayDeque<>();

  /** The identifiers whose PUBREL is not answered yet. */
  private final BitSet released = new BitSet(0);

  private final Backoff.Retries retries = AFTER_REFUSAL.start(new Random());
  private long held;

  /** The bytes reserved for the packet that is being read. */
  private long arriving;

  private boolean isPublishing;
  private boolean isPausing;
  private boolean isClosed;
  private volatile int size;
  private volatile boolean waitsForMemory;
  private volatile long progressAt;
  private volatile @Nullable String refusal;

  /** {@code wake} runs when there is something to acknowledge or to retry. */
  IncomingFlow(
      MqttRule rule,
      RuleContext context,
      RemoteSubscriptions subscriptions,
      Executor loop,
      Runnable wake) {
    this.rule = rule;
    this.context = context;
    this.subscriptions = subscriptions;
    this.loop = loop;
    this.wake = wake;
    this.encoder = PacketEncoder.of(rule.version());
    this.route = List.copyOf(context.mark().after(null));
    this.memory = context.memory().open();
  }

  /** CONNECT does not announce this limit, or the broker would drop larger messages uncounted. */
  int messageMax() {
    return (int) Math.min(context.messaging().messageSize(), context.memory().itemLimit());
  }

  /** Reserves memory for a packet, and returns whether there was room. */
  boolean admit(int packetSize) {
    if (held == 0 && !waitsForMemory) {
      progressAt = System.nanoTime();
    }
    long bytes = OVERHEAD_BYTES + (long) COPIES * packetSize;
    boolean hasRoom =
        held + bytes <= GUARANTEED_BYTES
            || ((held == 0 || held + bytes <= READ_AHEAD_BYTES)
                && memory.tryResize(held + Math.min(bytes, context.memory().itemLimit())));
    arriving = hasRoom ? bytes : 0;
    waitsForMemory = !hasRoom && held == 0;
    return hasRoom;
  }

  void add(int packetId, MqttMessage message) {
    Unacknowledged added = enqueue(packetId, message.qos(), 2L * message.memory());
    added.received = message;
    MqttRule.In entry = entryOf(message.topic());
    if (entry == null) {
      String problem = subscriptions.unmatched(message.topic());
      if (problem != null) {
        keep(added, problem);
      }
    } else if (message.retain() && subscriptions.repeatsRetained(entry)) {
      context.counts().skip(MqttBridgeLosses.RETAINED_REPEAT, 1);
    } else {
      Topic local = entry.mapping().toLocal(message.topic());
      if (local == null) {
        added.failure = "its topic is too long";
        keep(added, added.failure);
      } else {
        added.event = eventOf(message, local, entry);
        added.deadLetterTopic = entry.deadLetter();
      }
    }
  }

  /** The topic is part of the payload, because {@code history read} shows no attributes. */
  private void keep(Unacknowledged message, String reason) {
    MqttMessage received = Objects.requireNonNull(message.received);
    Payload letter =
        Payload.of(
            List.of(Conversion.verbatim(received.payload())),
            Map.of("topic", received.topic().name(), "error", RuleCounts.shorten(reason)));
    message.event = new IngressEvent(rule.ownDeadLetters(), letter, ONLY_HISTORY);
    message.isOwnLetter = true;
  }

  /** Adds a message that cannot be read. */
  void reject(int packetId, int qos, String reason) {
    enqueue(packetId, qos, 0).failure = reason;
  }

  /** Handles PUBREL, which can belong to an earlier connection. */
  void release(int packetId) {
    released.set(packetId);
  }

  private Unacknowledged enqueue(int packetId, int qos, long bytes) {
    Unacknowledged added = new Unacknowledged(packetId, qos, OVERHEAD_BYTES + bytes);
    messages.add(added);
    size = messages.size();
    held += added.bytes;
    arriving = 0;
    return added;
  }

  private MqttRule.@Nullable In entryOf(Topic topic) {
    for (MqttRule.In entry : rule.in()) {
      if (entry.mapping().covers(topic.name())) {
        return entry;
      }
    }
    return null;
  }

  /** MQTT 3.1.1 clears the flag of live messages, so a value retained by it would go stale. */
  private IngressEvent eventOf(MqttMessage remote, Topic topic, MqttRule.In entry) {
    boolean retain =
        Objects.requireNonNullElse(entry.retain(), remote.retain() && rule.version() == Version.V5);
    MqttMessage local =
        new MqttMessage(
            topic,
            remote.qos(),
            retain,
            remote.properties(),
            remote.encodedProperties(),
            remote.payload());
    Map<String, Object> attributes = new HashMap<>(Attributes.of(local));
    attributes.put(RealmMark.OPTION, route);
    return new IngressEvent(
        topic.uri(),
        new MqttPayload(local),
        PublishOptions.DEFAULT.withRetain(retain).withAttributes(attributes));
  }

  // ------------------------------------------------------------------------------- publishing

  /** Publishes the waiting messages, unless an earlier batch is still under way. */
  void publish() {
    if (isPublishing || isPausing || messages.isEmpty()) {
      return;
    }
    List<Unacknowledged> batch = new ArrayList<>(messages.size());
    List<IngressEvent> events = new ArrayList<>(messages.size());
    for (Unacknowledged message : messages) {
      if (message.event != null) {
        batch.add(message);
        events.add(message.event);
      }
    }
    if (batch.stream().anyMatch(it -> it.isOwnLetter)
        && !context.isDurable(rule.ownDeadLetters())) {
      isPublishing = true;
      var _ =
          context
              .addHistory(rule.ownDeadLetters())
              .whenCompleteAsync((_, _) -> historyAdded(batch), loop);
    } else if (!batch.isEmpty()) {
      isPublishing = true;
      context.publish(
          rule.name().hashCode(),
          events,
          (List<@Nullable Uri> errors) -> loop.execute(() -> published(batch, errors)));
    }
  }

  /** Continues, and gives up the dead letters if the store has refused their history. */
  private void historyAdded(List<Unacknowledged> batch) {
    if (!context.isDurable(rule.ownDeadLetters())) {
      batch.stream().filter(it -> it.isOwnLetter).forEach(it -> it.event = null);
    }
    published(List.of(), List.of());
  }

  boolean isPublishing() {
    return isPublishing;
  }

  private void published(List<Unacknowledged> batch, List<@Nullable Uri> errors) {
    isPublishing = false;
    String obstacle = null;
    for (int i = 0; i < batch.size(); i++) {
      String problem = settle(batch.get(i), errors.get(i));
      obstacle = obstacle == null ? problem : obstacle;
    }
    refusal = obstacle;
    if (isClosed) {
      discard();
    } else if (obstacle == null) {
      retries.reset();
    } else {
      isPausing = true;
      CompletableFuture.delayedExecutor(retries.next().toNanos(), TimeUnit.NANOSECONDS, loop)
          .execute(
              () -> {
                isPausing = false;
                wake.run();
              });
    }
    wake.run();
  }

  /** Applies the router's answer for a message, and returns why it has to wait, or null. */
  private @Nullable String settle(Unacknowledged message, @Nullable Uri error) {
    IngressEvent event = Objects.requireNonNull(message.event);
    String earlier = message.failure;
    if (message.isOwnLetter && !mayStoreLater(event, error)) {
      if (error == null) {
        context.counts().countDeadLetter("an incoming message is kept in " + event.topic());
      }
      message.event = null;
      return null;
    }
    if (error == null) {
      if (earlier == null) {
        context.counts().countReceived();
      } else {
        context.counts().countDeadLetter("an incoming message is a dead letter: " + earlier);
      }
      message.event = null;
      message.failure = null;
      return null;
    }
    String reason = "the router refuses a publication to " + event.topic() + " with " + error;
    if (earlier != null || RefusalKind.of(error).retry() != RefusalKind.Retry.AFTER_CORRECTION) {
      return RuleCounts.shorten(reason) + "; see 'starling alarm list'";
    }
    Uri topic = message.deadLetterTopic;
    if (topic != null && !context.isDurable(topic)) {
      return "the dead-letter topic " + topic + " has no durable history";
    }
    message.failure = reason;
    if (topic == null) {
      keep(message, reason);
    } else {
      message.event =
          new IngressEvent(
              topic, event.payload(), context.deadLetterOptions(event.topic(), reason));
    }
    return null;
  }

  /** A full disk must not stop the rule's live topics. */
  private boolean mayStoreLater(IngressEvent letter, @Nullable Uri error) {
    return error != null
        && RefusalKind.of(error).isTransient()
        && context.router().hasRoomFor(context.realm(), letter.topic());
  }

  /** Returns whether the oldest message needs only its acknowledgement. */
  boolean hasSettled() {
    return !messages.isEmpty() && messages.element().event == null;
  }

  /** Acknowledges the oldest messages that need nothing else. */
  void acknowledge(BrokerChannel channel) {
    long before = held;
    // A broker that sends without reading must not fill the output.
    while (hasSettled() && channel.isWritable()) {
      Unacknowledged done = messages.remove();
      held -= done.bytes;
      String failure = done.failure;
      if (failure != null) {
        context.lost(MqttBridgeLosses.REJECTED, 1, "an incoming message was rejected: " + failure);
      }
      if (done.packetId != 0) {
        ReasonCode reason = failure == null ? ReasonCode.SUCCESS : ReasonCode.UNSPECIFIED_ERROR;
        PacketType answer = done.qos == 2 ? PacketType.PUBREC : PacketType.PUBACK;
        encoder.ack(channel.output(), answer, done.packetId, reason, "");
      }
    }
    for (int id = released.nextSetBit(0);
        id >= 0 && channel.isWritable();
        id = released.nextSetBit(id)) {
      released.clear(id);
      encoder.ack(channel.output(), PacketType.PUBCOMP, id, ReasonCode.SUCCESS, "");
    }
    if (held != before) {
      size = messages.size();
      progressAt = System.nanoTime();
      memory.resize(Math.min(memory.bytes(), held + arriving));
    }
  }

  /** Releases the messages. The broker sends those with QoS 1 again. */
  void close() {
    isClosed = true;
    if (!isPublishing) {
      discard();
    }
  }

  private void discard() {
    long lost =
        messages.stream()
            .filter(it -> it.packetId == 0 && (it.event != null || it.failure != null))
            .count();
    if (lost > 0) {
      context.lost(
          MqttBridgeLosses.DISCONNECTED, lost, "incoming QoS 0 messages were not published");
    }
    messages.clear();
    memory.close();
  }

  // ----------------------------------------------------------------------------------- status

  int size() {
    return size;
  }

  Evidence evidence() {
    Evidence evidence = new Evidence().obstacle(refusal);
    Duration stalled = Duration.ofNanos(System.nanoTime() - progressAt);
    if (waitsForMemory) {
      evidence.waiting(
          stalled,
          "the realm's share of limits.memory-budget has had no room for the next message");
    } else if (size > 0) {
      evidence.waiting(stalled, "a slow disk or subscriber has blocked the messages");
    }
    return evidence;
  }
}
