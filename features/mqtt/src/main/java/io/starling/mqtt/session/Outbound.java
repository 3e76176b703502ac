package io.starling.mqtt.session;

import io.netty.buffer.ByteBuf;
import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.PacketEncoder;
import io.starling.mqtt.packet.PacketException;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.persistent.Connections;
import io.starling.mqtt.persistent.Loss;
import io.starling.router.loop.LongMap;
import io.starling.router.port.Fate;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.transport.link.StreamLink;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Ids;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages to one client: its in-flight window, topic aliases, and the queue of messages that
 * wait for the window or the network. Queued messages are shared with other clients, and are
 * encoded only when they are sent. Only the session store repeats messages, so only the packet
 * identifiers of messages in flight are kept here.
 */
final class Outbound {

  /** With more encoded bytes waiting for the network, messages are queued instead. */
  private static final int ENCODED_BYTES_MAX = 256 << 10;

  private static final int PACKET_ID_MAX = 0xFFFF;

  /**
   * Marks a message that stays in the session store until it is acknowledged.
   *
   * @param packetId 0 if the store has assigned none
   * @param done runs when a group's message is acknowledged, or sent at QoS 0
   */
  record Ticket(int packetId, boolean isDuplicate, @Nullable Runnable done) {}

  private record Queued(Delivery delivery, long since, @Nullable Ticket ticket) {

    /** The store has leased the memory of its messages. */
    int chargedBytes() {
      return ticket == null ? delivery.message().memory() : 0;
    }
  }

  private final MqttSession session;
  private int window;
  private int aliasesMax;
  private int lastPacketId;
  private long queuedBytes;
  private int pauses;

  /** The number of messages that have left the queue. */
  private long dequeued;

  private boolean isBehind;

  /** The acknowledgement that each packet identifier waits for. */
  private @Nullable LongMap<PacketType> inFlight;

  /** The callbacks for the acknowledgements of groups' messages, by packet identifier. */
  private @Nullable LongMap<Runnable> onAcknowledged;

  private @Nullable ArrayDeque<Queued> queue;
  private @Nullable Map<Uri, Integer> aliases;
  private @Nullable LeasedOutput leased;

  Outbound(MqttSession session) {
    this.session = session;
  }

  /** Applies the client's Receive Maximum and Topic Alias Maximum. */
  void limit(int receiveMaximum, int topicAliasMaximum) {
    window = Math.min(receiveMaximum, session.settings().sendMaximum());
    aliasesMax = Math.min(topicAliasMaximum, session.settings().topicAliases());
  }

  int window() {
    return window;
  }

  /** Returns the size of the messages that wait on this connection, and are not stored. */
  long queuedBytes() {
    PersistentSession persistent = session.persistent();
    return queuedBytes + (persistent == null ? 0 : persistent.heldBytes());
  }

  /** Returns whether a message is within the client's Maximum Packet Size. */
  boolean fits(Delivery delivery) {
    return session.encoder().publishSize(delivery) <= session.encoder().sizeMax();
  }

  /**
   * Sends or queues a message.
   *
   * @param frames shared with the other receivers of this event; null if there are none
   */
  SendResult send(Delivery delivery, @Nullable SharedFrames frames) {
    int size = session.encoder().publishSize(delivery);
    if (size > session.encoder().sizeMax()) {
      return SendResult.TOO_LONG;
    }
    if (queue == null && canWrite(delivery)) {
      write(delivery, size, delivery.message().properties().expirySeconds(), frames, null);
      return SendResult.SENT;
    }
    enqueue(new Queued(delivery, session.link().loop().currentTime(), null));
    return SendResult.SENT;
  }

  /** Sends or queues a message that {@linkplain #fits fits}, and has waited since some time. */
  void sendDelayed(Delivery delivery, long since) {
    sendOrEnqueue(new Queued(delivery, since, null));
  }

  private void sendOrEnqueue(Queued next) {
    if (queue == null && canWrite(next.delivery())) {
      sendQueued(next);
    } else {
      enqueue(next);
    }
  }

  private void enqueue(Queued next) {
    queue = queue == null ? new ArrayDeque<>() : queue;
    queue.add(next);
    queuedBytes += next.chargedBytes();
    session.link().heldBytesChanged();
  }

  /**
   * Sends or queues a message of the session store, which limits how many are on their way.
   *
   * @return false if the message is too large for the client
   */
  boolean send(Delivery delivery, Ticket ticket, long ageMillis) {
    if (!fits(delivery)) {
      return false;
    }
    sendOrEnqueue(
        new Queued(delivery, session.now() - TimeUnit.MILLISECONDS.toNanos(ageMillis), ticket));
    return true;
  }

  /**
   * Reports a sent message that the router has not seen to any traces.
   *
   * @param publication its id in the router, or 0
   */
  void trace(MqttMessage message, long publication) {
    if (session.handle().isTraced()) {
      session.handle().traceDelivery(message.topic().uri(), publication, new MqttPayload(message));
    }
  }

  /** Runs {@code release} in the store once the network has taken all messages so far. */
  void releaseWhenWritten(Runnable release) {
    leased().add(dequeued + (queue == null ? 0 : queue.size()), release);
    leased().encoded(dequeued);
  }

  LeasedOutput leased() {
    if (leased == null) {
      leased = new LeasedOutput(session);
    }
    return leased;
  }

  /** Sends PUBREL. */
  void release(int packetId) {
    inFlight().put(packetId, PacketType.PUBCOMP);
    session.acknowledge(PacketType.PUBREL, packetId, ReasonCode.SUCCESS, "");
  }

  private LongMap<PacketType> inFlight() {
    if (inFlight == null) {
      inFlight = new LongMap<>();
    }
    return inFlight;
  }

  private boolean canWrite(Delivery delivery) {
    return pauses == 0
        && (delivery.qos() == 0 || inFlight == null || inFlight.size() < window)
        && !session
            .link()
            .isOutputAbove(Math.min(ENCODED_BYTES_MAX, session.link().outboundSoft() / 2));
  }

  private void write(
      Delivery delivery,
      int size,
      long expiry,
      @Nullable SharedFrames frames,
      @Nullable Ticket ticket) {
    MqttMessage message = delivery.message();
    int alias = 0;
    boolean isKnown = false;
    if (aliasesMax > 0 && size + PacketEncoder.ALIAS_BYTES <= session.encoder().sizeMax()) {
      if (aliases == null) {
        aliases = new HashMap<>();
      }
      alias = aliases.getOrDefault(message.topic().uri(), 0);
      isKnown = alias > 0;
      if (!isKnown && aliases.size() < aliasesMax) {
        alias = aliases.size() + 1;
        aliases.put(message.topic().uri(), alias);
      }
    }
    int packetId = delivery.qos() == 0 ? 0 : begin(delivery.qos(), ticket);
    byte[] payload = message.payload();
    boolean isShared = frames != null && payload.length > StreamLink.SMALL_PACKET;
    StreamLink link = session.link();
    ByteBuf out =
        link.beginPacket(size + PacketEncoder.ALIAS_BYTES - (isShared ? payload.length : 0));
    int start = out.writerIndex();
    session
        .encoder()
        .publishHeader(out, delivery, new PacketEncoder.Envelope(packetId, alias, isKnown, expiry));
    if (ticket != null && ticket.isDuplicate()) {
      PacketEncoder.markDuplicate(out, start);
    }
    link.endPacket(isShared ? out : out.writeBytes(payload));
    if (isShared) {
      link.appendShared(Objects.requireNonNull(frames), payload, 0, payload.length);
    }
    session.realm().statistics().sent().increment();
  }

  /** Adds a message to the window, and returns its packet identifier. */
  private int begin(int qos, @Nullable Ticket ticket) {
    int packetId = ticket == null || ticket.packetId() == 0 ? nextPacketId() : ticket.packetId();
    inFlight().put(packetId, qos == 1 ? PacketType.PUBACK : PacketType.PUBREC);
    Runnable done = ticket == null ? null : ticket.done();
    if (done != null) {
      onAcknowledged = onAcknowledged == null ? new LongMap<>() : onAcknowledged;
      onAcknowledged.put(packetId, done);
    }
    return packetId;
  }

  private int nextPacketId() {
    int first = session.persistent() == null ? 1 : Connections.PACKET_ID_MAX + 1;
    do {
      lastPacketId = Math.max(first, lastPacketId % PACKET_ID_MAX + 1);
    } while (inFlight().containsKey(lastPacketId));
    return lastPacketId;
  }

  /**
   * Handles PUBACK, PUBREC and PUBCOMP. Clients repeat these, so unknown ones are ignored. The
   * store repeats its messages, so a PUBREC that comes before the repetition must get no PUBREL.
   */
  void acknowledged(Packet.Ack ack) {
    int packetId = ack.packetId();
    LongMap<PacketType> open = inFlight;
    PacketType expected = open == null ? null : open.get(packetId);
    PersistentSession stored = packetId <= Connections.PACKET_ID_MAX ? session.persistent() : null;
    boolean continues = ack.type() == PacketType.PUBREC && !ack.isFailure();
    if (open == null || expected == null) {
      if (continues && stored == null) {
        session.acknowledge(
            PacketType.PUBREL, packetId, ReasonCode.PACKET_IDENTIFIER_NOT_FOUND, "");
      }
    } else if (continues && expected != PacketType.PUBACK) {
      if (stored == null) {
        release(packetId);
      } else {
        stored.received(packetId);
      }
    } else if (ack.type() == expected) {
      open.remove(packetId);
      completed(packetId, stored);
      drain();
    } else {
      throw PacketException.protocolError("expected " + expected + ", but got " + ack.type());
    }
  }

  private void completed(int packetId, @Nullable PersistentSession stored) {
    Runnable done = onAcknowledged == null ? null : onAcknowledged.remove(packetId);
    if (done != null) {
      done.run();
    } else if (stored != null) {
      stored.completed(packetId);
    }
  }

  /** Queues all messages until {@link #resume}, so that SUBACK precedes retained messages. */
  void pause() {
    pauses++;
  }

  void resume() {
    pauses--;
    drain();
  }

  /** The router has found the queue too long, and may hold up publishers until it shrinks. */
  void fellBehind() {
    isBehind = true;
  }

  /**
   * Sends what the window and the network allow. Must not be called while the router is running.
   */
  void drain() {
    ArrayDeque<Queued> waiting = queue;
    if (waiting != null && session.isConnected()) {
      while (!waiting.isEmpty() && canWrite(waiting.element().delivery())) {
        Queued next = waiting.remove();
        dequeued++;
        queuedBytes -= next.chargedBytes();
        sendQueued(next);
      }
      queue = waiting.isEmpty() ? null : waiting;
      if (leased != null) {
        leased.encoded(dequeued);
      }
    }
    long soft = session.link().outboundSoft();
    if (isBehind && !session.isAbove(soft - soft / 16)) {
      isBehind = false;
      session.caughtUp();
    }
  }

  /** The store has already started the delivery of its messages, so these do not expire here. */
  private void sendQueued(Queued queued) {
    Delivery delivery = queued.delivery();
    Ticket ticket = queued.ticket();

    long expiry = delivery.message().properties().expirySeconds();
    if (expiry != MessageProperties.ABSENT) {
      long waited = TimeUnit.NANOSECONDS.toSeconds(session.now() - queued.since());
      if (waited > 0 && waited >= expiry && ticket == null) {
        report(delivery, Fate.EXPIRED);
        return;
      }
      expiry = Math.max(0, expiry - waited);
    }
    write(delivery, session.encoder().publishSize(delivery), expiry, null, ticket);
    Runnable done = ticket == null ? null : ticket.done();
    if (done != null && delivery.qos() == 0) {
      done.run();
    }
  }

  /** Reports the queued messages as lost, because the client is disconnected for being slow. */
  void reportOverflow() {
    unstored().forEach(queued -> report(queued.delivery(), Fate.SLOW_READER));
    queue = null;
    queuedBytes = 0;
  }

  private Stream<Queued> unstored() {
    return queue == null ? Stream.empty() : queue.stream().filter(each -> each.ticket() == null);
  }

  private void report(Delivery delivery, Fate fate) {
    MqttMessage message = delivery.message();
    Event event = new Event(Ids.MAX, Ids.MAX, EventDetails.DEFAULT, new MqttPayload(message));
    session.handle().dropped(message.topic().uri(), event, fate);
  }

  /** The client has disconnected normally, so it received or declined the messages in flight. */
  void forgetInFlight() {
    inFlight = null;
  }

  /**
   * The connection is gone.
   *
   * @param isDrained whether a stopping node has closed it, after the messages in flight
   */
  void discard(boolean isDrained) {
    PersistentSession persistent = session.persistent();
    long lost = unstored().count() + (persistent == null ? 0 : persistent.discardHeld());
    if (inFlight != null && persistent == null && !isDrained) {
      lost += inFlight.size() - (onAcknowledged == null ? 0 : onAcknowledged.size());
    }
    if (lost > 0) {
      session.lost(Loss.DISCONNECTED, lost);
    }
    queue = null;
    queuedBytes = 0;
    inFlight = null;
  }
}
