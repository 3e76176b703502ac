package io.starling.mqtt.session;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.OversizedPublish;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.PacketException;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.packet.Version;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.topic.Topic;
import io.starling.router.loop.Timer;
import io.starling.router.port.Fate;
import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.Ids;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The messages from one client: topic aliases, QoS 2 state, and acknowledgements.
 *
 * <p>The QoS 1 and 2 messages of one read form a batch. A message is acknowledged when the router
 * has confirmed it, every subscriber of its batch has room again, and all earlier messages are
 * acknowledged. A slow subscriber therefore throttles the publisher through its in-flight window.
 */
final class Inbound {

  /** A client with more unacknowledged bytes is not read from, whatever its window. */
  private static final long UNACKNOWLEDGED_BYTES_MAX = 1 << 20;

  /** A client with more paused messages is not read from. */
  private static final long PAUSED_BYTES_MAX = 256 << 10;

  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** A message that is not acknowledged yet. */
  private static final class Pending {
    final int packetId;
    final int qos;
    final int bytes;
    long request;
    long batch;
    boolean isConfirmed;
    @Nullable Outcome refusal;

    /** A persistent session's QoS 2 message, until its packet id is passed to the store. */
    @Nullable MqttMessage unstored;

    Pending(int packetId, int qos, int bytes) {
      this.packetId = packetId;
      this.qos = qos;
      this.bytes = bytes;
    }
  }

  private record Paused(MqttMessage message, @Nullable Pending entry) {}

  private final MqttSession session;
  private final ArrayDeque<Pending> pending = new ArrayDeque<>(1);
  private long pendingBytes;

  /** The ids of QoS 2 messages that were published, and wait for PUBREL. */
  private final BitSet unreleased = new BitSet(0);

  /** The messages that count against the Receive Maximum. */
  private int inFlight;

  private @Nullable Topic @Nullable [] aliases;

  /** The numbers of the batches that are open or wait for subscribers, in ascending order. */
  private final ArrayDeque<Long> waitingBatches = new ArrayDeque<>(1);

  private long lastBatch;
  private boolean isBatchOpen;
  private boolean isThrottled;

  /** Exists only while the client's messages wait for the will of its earlier connection. */
  private @Nullable List<Paused> paused;

  private long pausedBytes;
  private boolean isPauseFull;

  Inbound(MqttSession session) {
    this.session = session;
  }

  void publish(Packet.Publish packet) {
    session.realm().statistics().received().increment();
    MqttMessage message =
        new MqttMessage(
            topicOf(packet), packet.qos(), packet.retain(), packet.properties(), packet.payload());
    if (packet.qos() == 0) {
      route(message, null);
      return;
    }
    boolean isRepeated = packet.qos() == 2 && unreleased.get(packet.packetId());
    if (!isRepeated
        && ++inFlight > session.settings().receiveMaximum()
        && session.encoder().version() == Version.V5) {
      throw new PacketException(
          ReasonCode.RECEIVE_MAXIMUM_EXCEEDED,
          "the client has more messages in flight than the Receive Maximum allows");
    }
    Pending entry = new Pending(packet.packetId(), packet.qos(), message.memory());
    entry.batch = openBatch();
    pending.add(entry);
    pendingBytes += entry.bytes;
    if (packet.qos() == 2) {
      unreleased.set(packet.packetId());
    }
    PersistentSession persistent = packet.qos() == 2 ? session.persistent() : null;
    if (isRepeated || (persistent != null && !persistent.admit(packet, message))) {
      entry.isConfirmed = true;
    } else {
      entry.unstored = persistent == null ? null : message;
      route(message, entry);
    }
  }

  /**
   * Answers a message above the size limit, which the client would otherwise send again after each
   * reconnect. MQTT 5 then requires a disconnect.
   */
  void refuseOversized(OversizedPublish packet, String text) {
    session.lost(Loss.OVERSIZED, 1);
    Pending entry = new Pending(packet.packetId(), packet.qos(), 0);
    entry.batch = openBatch();
    entry.isConfirmed = true;
    pending.add(entry);
    if (session.encoder().version() == Version.V5) {
      entry.refusal = new Outcome(ReasonCode.PACKET_TOO_LARGE, text);
      session.holdInput();
    } else if (packet.qos() == 1 || !unreleased.get(packet.packetId())) {
      inFlight++;
      unreleased.set(packet.packetId(), packet.qos() == 2);
    }
  }

  private Topic topicOf(Packet.Publish packet) {
    int alias = packet.alias();
    if (alias == 0) {
      return Objects.requireNonNull(packet.topic());
    }
    if (alias > session.settings().topicAliases()) {
      throw new PacketException(
          ReasonCode.TOPIC_ALIAS_INVALID, "the topic alias is above the Topic Alias Maximum");
    }
    if (aliases == null) {
      aliases = new Topic[session.settings().topicAliases()];
    }
    Topic known = aliases[alias - 1];
    Topic named = packet.topic();
    if (named == null) {
      if (known == null) {
        throw PacketException.protocolError("the topic alias " + alias + " is not defined");
      }
      return known;
    }
    session.handle().release(known == null ? 0 : known.memory());
    if (!session.handle().reserve(named.memory())) {
      throw new PacketException(
          ReasonCode.QUOTA_EXCEEDED, "there is no memory for the topic alias");
    }
    aliases[alias - 1] = named;
    return named;
  }

  /** The connection is gone, and its aliases are no longer charged. */
  void discardAliases() {
    aliases = null;
  }

  private void route(MqttMessage message, @Nullable Pending entry) {
    Topic topic = message.topic();
    if (topic.isSpecial() && topic.name().startsWith(ServedProcedures.RESPONSES)) {
      settle(entry, session.procedures().respond(message));
    } else if (paused != null) {
      paused.add(new Paused(message, entry));
      chargePaused(message.memory());
    } else if (Publications.isReserved(topic)) {
      settle(entry, refuseReserved(message));
    } else if (PresenceMessages.isPresence(topic)) {
      long request = session.nextRequest();
      if (entry != null) {
        entry.request = request;
      }
      PresenceMessages.submit(session, request, message, refusal -> confirmed(request, refusal));
    } else if (Request.isCall(session, message)) {
      settle(entry, Request.call(session, message));
    } else {
      long request = session.nextRequest();
      if (entry != null) {
        entry.request = request;
      }
      session.subscriptions().publish(request, message);
    }
  }

  private Outcome refuseReserved(MqttMessage message) {
    String text = Publications.refusalOf(message.topic());
    session
        .handle()
        .refused(
            message.topic().uri(),
            Publications.confirmed(Ids.MAX, message, false),
            Fate.INVALID_URI,
            text);
    return Outcome.invalid(ReasonCode.TOPIC_NAME_INVALID, text);
  }

  private void settle(@Nullable Pending entry, @Nullable Outcome refusal) {
    if (entry == null) {
      return;
    }
    MqttMessage unstored = entry.unstored;
    entry.unstored = null;
    entry.isConfirmed = unstored == null;
    entry.refusal = refusal;
    if (unstored != null) {
      PersistentSession persistent = Objects.requireNonNull(session.persistent());
      Runnable stored =
          () -> {
            entry.isConfirmed = true;
            acknowledge();
          };
      if (refusal == null) {
        persistent.published(entry.packetId, unstored, stored);
      } else {
        persistent.refused(entry.packetId, unstored, stored);
      }
    }
  }

  /** The router has accepted or refused a publication. That is usually the latest one. */
  void confirmed(long request, @Nullable Outcome outcome) {
    Outcome refusal = outcome;
    if (outcome != null && outcome.kind() == RefusalKind.NOT_RETAINED) {
      session.lost(Loss.NOT_RETAINED, 1);
      refusal = session.encoder().version() == Version.V5 ? outcome : null;
    }
    Pending last = pending.peekLast();
    if (last != null && last.request == request) {
      settle(last, refusal);
    } else {
      for (Pending entry : pending) {
        if (entry.request == request) {
          settle(entry, refusal);
          break;
        }
      }
    }
    if (!isBatchOpen) {
      acknowledge();
    }
  }

  /** Handles PUBREL. */
  void release(int packetId) {
    boolean isKnown = unreleased.get(packetId);
    if (isKnown) {
      unreleased.clear(packetId);
      inFlight--;
    }
    PersistentSession persistent = session.persistent();
    ReasonCode reason =
        isKnown || (persistent != null && persistent.hasInherited(packetId))
            ? ReasonCode.SUCCESS
            : ReasonCode.PACKET_IDENTIFIER_NOT_FOUND;
    if (persistent == null) {
      session.acknowledge(PacketType.PUBCOMP, packetId, reason, "");
    } else {
      persistent.release(
          packetId, () -> session.acknowledge(PacketType.PUBCOMP, packetId, reason, ""));
    }
  }

  // Waiting for an earlier connection's will.

  /** Keeps the client's messages until {@link #resume}. Its other packets are still handled. */
  void pause() {
    paused = new ArrayList<>(0);
  }

  private void chargePaused(int bytes) {
    if (pausedBytes + bytes <= PAUSED_BYTES_MAX && session.handle().reserve(bytes)) {
      pausedBytes += bytes;
    } else {
      isPauseFull = true;
      session.holdInput();
    }
  }

  boolean hasPausedMessages() {
    return paused != null && !paused.isEmpty();
  }

  /**
   * Routes the paused messages as one batch. A closed connection cannot store the packet id of a
   * persistent session's QoS 2 message, so that is left for the client to repeat.
   */
  void resume() {
    List<Paused> due = paused;
    paused = null;
    if (due == null || due.isEmpty()) {
      return;
    }
    session.handle().release(pausedBytes);
    for (Paused next : due) {
      Pending entry = next.entry();
      if (entry != null) {
        entry.batch = openBatch();
      }
      if (entry == null || entry.unstored == null || session.isConnected()) {
        route(next.message(), entry);
      }
    }
    endBatch();
    if (isPauseFull) {
      session.releaseInput();
    }
  }

  // Back-pressure.

  private long openBatch() {
    if (!isBatchOpen) {
      isBatchOpen = true;
      waitingBatches.add(++lastBatch);
      session.handle().beginBatch(session.settings().backpressureTimeout());
    }
    return lastBatch;
  }

  /** Ends the batch of this read, if it has one. */
  void endBatch() {
    if (!isBatchOpen) {
      return;
    }
    isBatchOpen = false;
    long batch = lastBatch;
    session.handle().endBatch(() -> delivered(batch));
    if (pendingBytes > UNACKNOWLEDGED_BYTES_MAX && !isThrottled) {
      isThrottled = true;
      session.holdInput();
    }
    if (!session.router().takesEvents(session.realm().uri())) {
      session.holdInput();
      new Congestion().expired(session.now());
    }
  }

  /** Called on any loop. */
  private void delivered(long batch) {
    if (session.link().loop().eventLoop().inEventLoop()) {
      waitingBatches.remove(batch);
      acknowledge();
    } else {
      session.link().execute(() -> delivered(batch));
    }
  }

  private void acknowledge() {
    Long waiting = waitingBatches.peek();
    for (Pending first = pending.peek();
        first != null && first.isConfirmed && (waiting == null || first.batch < waiting);
        first = pending.peek()) {
      pending.remove();
      pendingBytes -= first.bytes;
      acknowledge(first);
    }
    if (isThrottled && pendingBytes <= UNACKNOWLEDGED_BYTES_MAX / 2) {
      isThrottled = false;
      session.releaseInput();
    }
  }

  /**
   * MQTT 3 has no negative acknowledgement. If a retry can succeed, the connection is closed, so
   * that the client keeps the message.
   */
  private void acknowledge(Pending entry) {
    Outcome refusal = entry.refusal;
    boolean isV5 = session.encoder().version() == Version.V5;
    PacketType ack = entry.qos == 1 ? PacketType.PUBACK : PacketType.PUBREC;
    if (refusal != null && refusal.reason() == ReasonCode.PACKET_TOO_LARGE) {
      session.acknowledge(ack, entry.packetId, ReasonCode.QUOTA_EXCEEDED, refusal.text());
      session.close(refusal.reason(), refusal.text());
      return;
    }
    if (refusal != null && !isV5 && !refusal.isPermanent()) {
      session.close(refusal.reason(), refusal.text());
      return;
    }
    if (entry.qos == 1) {
      inFlight--;
    } else if (refusal != null && isV5) {
      unreleased.clear(entry.packetId);
      inFlight--;
    }
    session.acknowledge(
        ack,
        entry.packetId,
        refusal == null ? ReasonCode.SUCCESS : refusal.reason(),
        refusal == null ? "" : refusal.text());
  }

  /** Waits until the queues between loops and nodes have room again. */
  private final class Congestion extends Timer {
    @Override
    public void expired(long nowNanos) {
      if (session.router().takesEvents(session.realm().uri()) || !session.isConnected()) {
        session.releaseInput();
      } else {
        session.router().timers().schedule(this, nowNanos + RECHECK_NANOS);
      }
    }
  }
}
