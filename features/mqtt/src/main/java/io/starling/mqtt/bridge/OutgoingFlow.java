package io.starling.mqtt.bridge;

import io.starling.kit.outbox.Outbox.Entry;
import io.starling.kit.report.Evidence;
import io.starling.kit.rule.OutgoingEvents;
import io.starling.kit.rule.OutgoingEvents.Item;
import io.starling.kit.rule.RuleContext;
import io.starling.mqtt.packet.BrokerPacket;
import io.starling.mqtt.packet.BrokerReason;
import io.starling.mqtt.packet.Version;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Sends the events of a rule's outgoing entries over its one connection. The entries take turns
 * within the broker's Receive Maximum and the connection's rate, and an entry that is blocked does
 * not hold up the others.
 *
 * <p>QoS 0 has no acknowledgement, so the response to a later PINGREQ confirms such a message. It
 * is never sent twice.
 *
 * <p>Threads: belongs to the rule's event loop, except for the methods that report its status.
 */
final class OutgoingFlow {

  /** MQTT 3.1.1 cannot announce a Receive Maximum. This is the limit of AWS IoT Core. */
  private static final int IN_FLIGHT_MAX_OF_V3 = 100;

  private static final int IN_FLIGHT_MAX = 1000;
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration PATIENCE_MAX = Duration.ofMinutes(8);

  private record Flight(OutgoingTopic topic, Entry<Item> item, long sentAt) {}

  private final Version version;
  private final List<OutgoingTopic> topics;
  private final PublishPace pace;
  private final SequencedMap<Integer, Flight> unacknowledged = new LinkedHashMap<>();

  /** The QoS 0 messages that no PINGRESP has confirmed yet. */
  private final Queue<Flight> unconfirmed = new ArrayDeque<>();

  /** How many of them precede the open PINGREQ. */
  private int beforePing;

  private long pingedAt;

  /** The broker has read everything that was sent before this time. */
  private long readUntil = System.nanoTime();

  private int inFlightMax;
  private int lastPacketId;
  private int turn;
  private boolean isSuspectInFlight;
  private Duration patience = PATIENCE;

  /** Begins to read events. {@code wake} runs on any thread when there is more to send. */
  OutgoingFlow(
      MqttRule rule,
      PublishPace pace,
      RuleContext context,
      Map<String, String> checkpoint,
      Executor loop,
      Runnable wake) {
    this.version = rule.version();
    this.pace = pace;
    this.topics =
        rule.out().stream()
            .map(entry -> new OutgoingTopic(entry, context, checkpoint, loop, wake))
            .toList();
  }

  void connected(BrokerPacket.Limits limits) {
    inFlightMax =
        Math.min(
            limits.receiveMaximum(), version == Version.V5 ? IN_FLIGHT_MAX : IN_FLIGHT_MAX_OF_V3);
    topics.forEach(topic -> topic.connected(version, limits));
  }

  /**
   * Sends as many messages as the broker and the connection take.
   *
   * @return the nanoseconds for which the rate holds the next message back; 0 if it holds none
   */
  long send(BrokerChannel channel) {
    long now = System.nanoTime();
    isSuspectInFlight &= hasInFlight();
    int idle = 0;
    while (idle < topics.size()
        && !isSuspectInFlight
        && pace.delay(now) == 0
        && unacknowledged.size() < inFlightMax
        && channel.isWritable()) {
      OutgoingTopic topic = topics.get(turn);
      Entry<Item> item = topic.next(now);
      if (item == null) {
        idle++;
      } else if (topic.isSuspect(item) && hasInFlight()) {
        return 0; // It keeps its turn until it can be alone.
      } else {
        idle = 0;
        send(channel, new Flight(topic, item, now));
      }
      turn = (turn + 1) % topics.size();
    }
    long delay = pace.delay(now);
    return delay > 0 && isAnyReady() ? delay : 0;
  }

  private boolean isAnyReady() {
    return topics.stream().anyMatch(OutgoingTopic::isReady);
  }

  private void send(BrokerChannel channel, Flight flight) {
    int packetId = flight.topic.qos() == 0 ? 0 : nextPacketId();
    if (flight.topic.write(flight.item, packetId, channel)) {
      pace.sent(flight.sentAt);
      isSuspectInFlight = flight.topic.isSuspect(flight.item);
      if (packetId == 0) {
        unconfirmed.add(flight);
      } else {
        unacknowledged.put(packetId, flight);
      }
    }
  }

  private int nextPacketId() {
    do {
      lastPacketId = lastPacketId % (RemoteSubscriptions.PACKET_ID - 1) + 1;
    } while (unacknowledged.containsKey(lastPacketId));
    return lastPacketId;
  }

  private boolean hasInFlight() {
    return !unacknowledged.isEmpty() || !unconfirmed.isEmpty();
  }

  // ---------------------------------------------------------------------------------- answers

  /** Handles a message's answer. Returns false for a repeated one, which settles nothing. */
  boolean answered(int packetId, BrokerReason reason) {
    Flight flight = unacknowledged.remove(packetId);
    if (flight != null) {
      patience = PATIENCE;
      flight.topic.answered(flight.item, reason);
    }
    return flight != null;
  }

  /** Returns whether QoS 0 messages were sent after the last PINGREQ. */
  boolean hasUnpinged() {
    return unconfirmed.size() > beforePing;
  }

  /** Returns whether further messages wait until those are confirmed. */
  boolean waitsForPing() {
    return hasUnpinged() && isAnyReady();
  }

  void pinged() {
    pingedAt = System.nanoTime();
    if (beforePing == 0) {
      beforePing = unconfirmed.size();
    }
  }

  void pingAnswered() {
    readUntil = pingedAt;
    for (; beforePing > 0; beforePing--) {
      Flight flight = unconfirmed.remove();
      flight.topic.confirmed(flight.item);
    }
  }

  /**
   * Returns how long an answer may take. It grows, so that a slow line gets a large message
   * through.
   */
  Duration patience() {
    return patience;
  }

  /** Reports an unacknowledged message that was sent before a time, and returns if there is one. */
  boolean reportOverdue(long limit) {
    Map.Entry<Integer, Flight> oldest = unacknowledged.firstEntry();
    if (oldest == null || oldest.getValue().sentAt - limit >= 0) {
      return false;
    }
    Flight flight = oldest.getValue();
    flight.topic.unanswered(flight.item, patience, readUntil - flight.sentAt > 0);
    patience = patience.compareTo(PATIENCE_MAX) < 0 ? patience.multipliedBy(2) : patience;
    return true;
  }

  /** The broker has ended the connection. Returns whether only one message can be the cause. */
  boolean blame(@Nullable BrokerReason stated, String reason) {
    boolean isAlone = unacknowledged.size() == 1 && unconfirmed.isEmpty();
    if (isAlone) {
      Flight flight = unacknowledged.pollFirstEntry().getValue();
      flight.topic.blame(flight.item, stated, reason);
    } else {
      topics.forEach(topic -> topic.suspectAllInFlight(reason));
    }
    return isAlone;
  }

  void disconnected() {
    unconfirmed.forEach(flight -> flight.topic.abandon(flight.item));
    unconfirmed.clear();
    beforePing = 0;
    unacknowledged.clear();
    topics.forEach(OutgoingTopic::disconnected);
  }

  // ---------------------------------------------------------------------------------- the end

  /** Releases the events of stalled entries. {@code disconnect} frees those that are in flight. */
  void yieldMemory(Runnable disconnect) {
    topics.forEach(topic -> topic.yieldMemory(disconnect));
  }

  void stop() {
    topics.forEach(OutgoingTopic::stop);
  }

  /** Returns whether a rule that is stopping has nothing left to do. */
  boolean isDrained() {
    return !hasInFlight() && topics.stream().allMatch(OutgoingTopic::isDrained);
  }

  void close() {
    events().forEach(OutgoingEvents::close);
  }

  // ----------------------------------------------------------------------------------- status

  List<OutgoingEvents> events() {
    return topics.stream().map(OutgoingTopic::events).toList();
  }

  int inFlight() {
    return events().stream().mapToInt(events -> events.outbox().inFlight()).sum();
  }

  void addTo(Evidence evidence) {
    topics.forEach(topic -> topic.addTo(evidence));
  }
}
