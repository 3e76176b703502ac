package io.starling.mqtt.session;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.persistent.state.Content;
import io.starling.router.loop.Timer;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a persistent session's messages in the order of their publication. QoS 1 and 2 messages
 * take a detour through the session store, and QoS 0 messages do not. The router reports both kinds
 * in order, so a QoS 0 message is held until the stored messages that the router reported before it
 * have come back from the store.
 *
 * <p>An expected message may never come, for example if it expires. After a short wait, the store
 * is therefore asked to report when it has sent all that it has.
 */
final class DeliveryOrder extends Timer {

  private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Of a long run of stored messages, it is enough to wait for the last ones. */
  private static final int RECENT_MAX = 64;

  private static final int ENTRY_BYTES = 128;

  private static final long BACKLOG_KEY = Long.MIN_VALUE;
  private static final Uri ANY_TOPIC = Uri.of("");

  /** A message on its way through the store. Numbers give the router's order. */
  private static final class Expected {
    final long key;
    final long number;
    final Uri topic;

    /** The replay of an older retained value that this message must not be followed by. */
    @Nullable Expected replaces;

    boolean isObsolete;

    Expected(long key, long number, Uri topic) {
      this.key = key;
      this.number = number;
      this.topic = topic;
    }
  }

  private record Held(long number, Delivery delivery, long since) {

    Uri topic() {
      return delivery.message().topic().uri();
    }
  }

  private final MqttSession session;
  private final SequencedMap<Long, Expected> expected = new LinkedHashMap<>();
  private final Queue<Expected> recent = new ArrayDeque<>(1);
  private final Map<Uri, Expected> replays = new HashMap<>();
  private final SequencedMap<Long, Held> held = new LinkedHashMap<>();
  private final Map<Uri, Queue<Held>> heldByTopic = new HashMap<>();
  private long heldBytes;
  private long lastNumber;
  private boolean isAskingStore;

  DeliveryOrder(MqttSession session) {
    this.session = session;
  }

  /** Returns whether nothing is expected or held, so that this object is no longer needed. */
  boolean isIdle() {
    return expected.isEmpty() && held.isEmpty();
  }

  /** Returns the memory to charge to the client's queue. */
  long heldBytes() {
    return heldBytes + (long) ENTRY_BYTES * Math.max(0, expected.size() - RECENT_MAX);
  }

  int heldMessages() {
    return held.size();
  }

  /** The router has reported a publication that the publisher's node queues. */
  void expectLive(long publication, Uri topic, boolean isRetained) {
    Expected entry = expect(publication, topic);
    entry.replaces = isRetained ? replays.get(topic) : null;
    if (entry.replaces == null) {
      recent.add(entry);
    }
    if (recent.size() > RECENT_MAX) {
      Expected oldest = recent.remove();
      expected.remove(oldest.key, oldest);
    }
  }

  /** Expects the messages that were queued before the router could report them. */
  void expectBacklog() {
    expect(BACKLOG_KEY, ANY_TOPIC);
    if (!isAskingStore) {
      stop();
      askStore();
    }
  }

  /** This connection has queued a retained message. */
  void expectReplay(long publication, Uri topic) {
    replays.put(topic, expect(replayKey(publication), topic));
    watch();
  }

  /** A retained publication can arrive both live and as a replay. */
  private static long replayKey(long publication) {
    return -publication;
  }

  private Expected expect(long key, Uri topic) {
    Expected entry = new Expected(key, ++lastNumber, topic);
    expected.putLast(key, entry);
    return entry;
  }

  /** Returns whether the router has reported a stored message, and so all events before it. */
  boolean expects(Content content) {
    return expected.containsKey(content.provenance().publication());
  }

  /** Holds a QoS 0 message until all messages that are expected now have been sent. */
  void hold(Delivery delivery) {
    Held entry = new Held(++lastNumber, delivery, session.link().loop().currentTime());
    held.put(entry.number(), entry);
    heldByTopic.computeIfAbsent(entry.topic(), _ -> new ArrayDeque<>(1)).add(entry);
    heldBytes += ENTRY_BYTES + delivery.message().memory();
    recent.clear();
    session.link().heldBytesChanged();
    watch();
  }

  /**
   * Prepares for a message from the store, and {@link #sendDue} follows. The store orders the
   * messages of different publishers in its own way, so a held message can still be waiting for
   * another publisher's. It is sent now if it is an earlier one on the same topic.
   *
   * @return false if the message is a replay that a newer retained value has overtaken
   */
  boolean arrived(Content content) {
    long publication = content.provenance().publication();
    Expected entry = expected.remove(content.isReplay() ? replayKey(publication) : publication);
    if (entry == null) {
      return true;
    }
    replays.remove(entry.topic, entry);
    if (entry.replaces != null) {
      entry.replaces.isObsolete = true;
    }
    Queue<Held> sameTopic = heldByTopic.get(entry.topic);
    while (sameTopic != null
        && !sameTopic.isEmpty()
        && sameTopic.element().number() < entry.number) {
      send(sameTopic.element());
    }
    return !entry.isObsolete;
  }

  /** Sends the held messages that no expected message precedes. */
  void sendDue() {
    long first = expected.isEmpty() ? Long.MAX_VALUE : expected.firstEntry().getValue().number;
    while (!held.isEmpty() && held.firstEntry().getKey() < first) {
      send(held.firstEntry().getValue());
    }
  }

  private void send(Held entry) {
    held.remove(entry.number());
    Queue<Held> sameTopic = Objects.requireNonNull(heldByTopic.get(entry.topic()));
    sameTopic.remove();
    if (sameTopic.isEmpty()) {
      heldByTopic.remove(entry.topic());
    }
    heldBytes -= ENTRY_BYTES + entry.delivery().message().memory();
    session.outbound().sendDelayed(entry.delivery(), entry.since());
  }

  private void watch() {
    if (!isScheduled() && !isAskingStore && !(held.isEmpty() && replays.isEmpty())) {
      session.router().timers().schedule(this, session.now() + PATIENCE_NANOS);
    }
  }

  @Override
  public void expired(long nowNanos) {
    askStore();
  }

  private void askStore() {
    isAskingStore = true;
    long upTo = lastNumber;
    Objects.requireNonNull(session.persistent()).afterQueued(() -> stopExpecting(upTo));
  }

  private void stopExpecting(long upTo) {
    isAskingStore = false;
    if (session.isConnected()) {
      expected.values().removeIf(entry -> entry.number <= upTo);
      replays.values().removeIf(entry -> entry.number <= upTo);
      sendDue();
      watch();
      session.outbound().drain();
    }
  }

  /** Returns whether the store still owes an answer. */
  boolean isAskingStore() {
    return isAskingStore;
  }

  void stop() {
    session.router().timers().cancel(this);
  }
}
