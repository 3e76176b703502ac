package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.StoredMessage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Loads the contents of queued messages: from this node's disk, or from another node if a content
 * is absent or damaged here. A fetched content is written to the disk only if this node is its
 * holder.
 */
final class Contents {

  /** The other nodes lack a delivered message too, and this node needs time to learn of that. */
  static final long DELIVERY_NEWS_MILLIS = 3000;

  /** A node that takes longer to answer may be frozen, so another one is asked. */
  private static final long ANSWER_MILLIS = 1000;

  /** How long the messages of an unreachable origin are skipped before the next attempt. */
  private static final long UNREACHABLE_MILLIS = 60_000;

  private static final long REQUESTED_BYTES_MAX = 4 << 20;

  /** Prefetching happens only while fewer bytes than this are requested. */
  private static final long SPARE_BYTES = 1 << 20;

  private static final int READ_AHEAD_MESSAGES = 32;
  private static final long READ_AHEAD_BYTES = 128 << 10;

  private record Id(long origin, long sequence) {

    static Id of(StoredMessage message) {
      return new Id(message.origin(), message.sequence());
    }
  }

  /** A content that is being fetched. */
  private static final class Wanted {
    final StoredMessage message;
    final long queue;
    final long sinceMillis;

    /** The nodes that have answered without the content. */
    final Set<String> lacking = new HashSet<>();

    /** Whether a queue or a snapshot waits for the content. */
    boolean isAwaited;

    /** Whether the {@link Backfill} wants the content. */
    boolean isCopied;

    /** The node that has the open request, and the round in which it was sent. */
    @Nullable Peer asked;

    long round;

    Wanted(StoredMessage message, long queue, long sinceMillis) {
      this.message = message;
      this.queue = queue;
      this.sinceMillis = sinceMillis;
    }
  }

  private final Environment environment;
  private final SessionTable table;
  private final SessionLog log;
  private final Peers peers;
  private final PeerListener listener;
  private final Map<Id, Wanted> wanted = new LinkedHashMap<>();

  /** The contents that wait for room below {@link #REQUESTED_BYTES_MAX}. */
  private final Set<Wanted> unrequested = new LinkedHashSet<>();

  /** Since when no responsive node has had a content, by the origin of its message. */
  private final Map<Long, Long> unreachable = new HashMap<>();

  private long requestedBytes;

  /** Lost messages come in runs, and only the first of a run waits for news of its delivery. */
  private long lossRunEndMillis;

  Contents(
      Environment environment,
      SessionTable table,
      SessionLog log,
      Peers peers,
      PeerListener listener) {
    this.environment = environment;
    this.table = table;
    this.log = log;
    this.peers = peers;
    this.listener = listener;
  }

  /** See {@link Snapshot.Loader#load}. */
  boolean load(StoredMessage message, long queue) {
    if (message.content() != null || message.isLost()) {
      return true;
    }
    if (!message.isAbsent() && !wanted.containsKey(Id.of(message))) {
      if (log.load(message)) {
        return true;
      }
      log.checkpointSoon();
    }
    if (isReachable(message)) {
      fetch(message, queue, true);
    }
    return message.isLost();
  }

  /** Fetches the absent contents that follow a message in its queue, if there is spare capacity. */
  void readAhead(StoredMessage message, Mailbox queue) {
    long bytes = 0;
    for (StoredMessage next : queue.following(message, READ_AHEAD_MESSAGES)) {
      bytes += next.size();
      if (bytes > READ_AHEAD_BYTES || !hasSpareCapacity()) {
        return;
      }
      if (next.isAbsent() && next.content() == null && !next.isLost() && isReachable(next)) {
        fetch(next, queue.id(), false);
      }
    }
  }

  /** Copies an absent content to this node's disk, unless no responsive node has it. */
  void copy(StoredMessage message, long queue) {
    Content cached = message.content();
    if (cached == null) {
      wantedFor(message, queue).isCopied = true;
      request();
    } else {
      log.restore(message, cached, queue);
    }
  }

  /** Returns false if a message's content is only on nodes that are missing. */
  boolean isReachable(StoredMessage message) {
    return !message.isAbsent()
        || message.content() != null
        || !unreachable.containsKey(message.origin());
  }

  /** Returns whether a queue has recently waited for missing nodes. */
  boolean hasUnreachable() {
    return !unreachable.isEmpty();
  }

  boolean hasSpareCapacity() {
    return requestedBytes < SPARE_BYTES && unrequested.isEmpty();
  }

  /** Returns whether this node is fetching an absent content that it is a holder of. */
  boolean isCopying() {
    return wanted.values().stream()
        .anyMatch(it -> it.message.isAbsent() && peers.isHeldHere(it.message.origin()));
  }

  private void fetch(StoredMessage message, long queue, boolean isAwaited) {
    Wanted content = wantedFor(message, queue);
    if (isAwaited && !content.isAwaited) {
      content.isAwaited = true;
      if (content.asked == null && !unrequested.contains(content)) {
        ask(content); // The prefetch found nothing.
      }
    }
    request();
  }

  private Wanted wantedFor(StoredMessage message, long queue) {
    Wanted content = wanted.get(Id.of(message));
    if (content == null) {
      content = new Wanted(message, queue, environment.uptimeMillis());
      wanted.put(Id.of(message), content);
      unrequested.add(content);
    }
    return content;
  }

  private void request() {
    while (requestedBytes < REQUESTED_BYTES_MAX && !unrequested.isEmpty()) {
      Wanted next = unrequested.iterator().next();
      unrequested.remove(next);
      ask(next);
    }
  }

  /** Repeats the requests that were lost or went to a silent node. Called every second. */
  void tick() {
    long now = environment.uptimeMillis();
    unreachable.values().removeIf(since -> peers.reachesAll() || now - since >= UNREACHABLE_MILLIS);
    for (Wanted content : List.copyOf(wanted.values())) {
      if (!content.message.isQueued()) {
        finish(content);
      } else if (!unrequested.contains(content) && !expectsAnswer(content)) {
        ask(content);
      }
    }
    request();
  }

  private boolean expectsAnswer(Wanted content) {
    Peer peer = content.asked;
    return peer != null
        && peer.round() == content.round
        && peers.responsive().contains(peer)
        && (peer.silentMillis() < ANSWER_MILLIS || peer.equals(sourceOf(content)));
  }

  /** A node that has appeared may have the contents that were unreachable. */
  void membersChanged() {
    unreachable.clear();
  }

  private void ask(Wanted content) {
    Peer peer = content.message.isQueued() ? sourceOf(content) : null;
    setAsked(content, peer);
    if (peer == null) {
      giveUp(content);
    } else {
      StoredMessage message = content.message;
      content.round = peer.round();
      peer.send(new PeerMessage.Fetch(content.queue, message.origin(), message.sequence()));
    }
  }

  /** Returns the next node to ask, or null. Holders come first, and silent nodes last. */
  private @Nullable Peer sourceOf(Wanted content) {
    Set<String> holders = peers.placement().holdersOf(content.message.origin());
    return peers.responsive().stream()
        .filter(peer -> !content.lacking.contains(peer.name()))
        .min(
            Comparator.<Peer, Boolean>comparing(peer -> peer.silentMillis() >= ANSWER_MILLIS)
                .thenComparing(peer -> !holders.contains(peer.name())))
        .orElse(null);
  }

  private void setAsked(Wanted content, @Nullable Peer peer) {
    requestedBytes -= content.asked == null ? 0 : content.message.size();
    requestedBytes += peer == null ? 0 : content.message.size();
    content.asked = peer;
  }

  /** No responsive node has a content. It is lost only if no member is missing. */
  private void giveUp(Wanted content) {
    StoredMessage message = content.message;
    long now = environment.uptimeMillis();
    if (!message.isQueued()) {
      finish(content);
    } else if (!content.isAwaited) {
      if (content.isCopied) {
        peers.backfill().failed(message);
        finish(content);
      } else if (now >= lossRunEndMillis) { // In a run of losses, the reader soon needs the result.
        finish(content);
      }
    } else if (!peers.reachesAll()) {
      boolean mayBeDelivered = now - content.sinceMillis < ANSWER_MILLIS;
      if (message.isAbsent() && !mayBeDelivered && !peers.isLive(message.origin())) {
        unreachable.put(message.origin(), now);
        finish(content);
      }
    } else if (peers.isAlone()
        || now - content.sinceMillis >= DELIVERY_NEWS_MILLIS
        || now < lossRunEndMillis) {
      lossRunEndMillis = now + DELIVERY_NEWS_MILLIS;
      message.markLost();
      listener.unrecoverable(message.realm(), 1);
      finish(content);
    }
  }

  private void finish(Wanted content) {
    setAsked(content, null);
    unrequested.remove(content);
    wanted.remove(Id.of(content.message));
    if (content.isAwaited) {
      listener.fetched(content.queue);
    }
  }

  void received(Peer peer, PeerMessage.Fetched fetched) {
    Wanted content = wanted.get(new Id(fetched.origin(), fetched.sequence()));
    if (content == null) {
      return;
    }
    StoredMessage message = content.message;
    if (fetched.content() == null) {
      content.lacking.add(peer.name());
      if (peer.equals(content.asked)) {
        ask(content);
      }
    } else {
      if (!message.isAbsent() || peers.isHeldHere(message.origin())) {
        log.restore(message, fetched.content(), content.queue);
      } else {
        log.cache(message, fetched.content());
      }
      finish(content);
    }
    request();
  }

  /** A peer that asks for a delivered message also gets the changes that may have removed it. */
  void answer(Peer peer, PeerMessage.Fetch fetch) {
    Mailbox queue = table.findQueue(fetch.queue(), fetch.origin(), fetch.sequence());
    StoredMessage message = queue == null ? null : queue.find(fetch.origin(), fetch.sequence());
    Content content =
        message != null && (message.isAbsent() || log.load(message)) ? message.content() : null;
    if (content == null) {
      peers.flush(peer.name());
    }
    peer.send(new PeerMessage.Fetched(fetch.origin(), fetch.sequence(), content));
  }
}
