package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores what is damaged on this node's disk from the other nodes.
 *
 * <p>A damaged content is fetched when it is needed, and its queue waits. A gap in the journal is
 * filled by the other nodes' snapshots. The store delivers nothing until then, because progress
 * past a missing message would remove that message on all nodes.
 */
final class Repair {

  private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

  /** The other nodes lack a delivered message too, and this node needs time to learn of that. */
  private static final long DELIVERY_NEWS_MILLIS = 3000;

  private record Id(long origin, long sequence) {}

  /**
   * A content that is being fetched.
   *
   * @param lacking the nodes that have answered without it
   */
  private record Wanted(StoredMessage message, long queue, long sinceMillis, Set<String> lacking) {}

  private final Environment environment;
  private final SessionTable table;
  private final SessionLog log;
  private final Peers peers;
  private final PeerListener listener;
  private final Map<Id, Wanted> wanted = new LinkedHashMap<>();
  private volatile Replay.@Nullable Gap gap;
  private boolean isIntact;

  Repair(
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

  // Gaps.

  void replay() throws IOException {
    gap = log.replay();
    isIntact = gap == null && table.seen().size() > 0;
  }

  /** See {@link PeerMessage.Request}. */
  boolean isIntact() {
    return isIntact;
  }

  /** Safe for all threads. */
  boolean hasGap() {
    return gap != null;
  }

  /** Ends the wait once an intact node has filled the gap, or once no member is left to ask. */
  void closeGap() {
    if (isIntact || !peers.hasAllSnapshots()) {
      return;
    }
    Replay.Gap open = gap;
    boolean isRestored =
        peers.responsive().stream().anyMatch(Peer::isIntact)
            && (open == null || table.seen().covers(open.salvaged()));
    isIntact = isRestored || peers.reachesAll();
    if (open == null || !isIntact) {
      return;
    }
    gap = null;
    if (isRestored) {
      LOG.atInfo().log("the damaged MQTT sessions are restored from other nodes");
    } else {
      listener.unrecoverable(null, open.messages());
      table.apply(new Batch(List.of(), VersionVector.EMPTY, open.salvaged()));
    }
    log.checkpointSoon();
    peers.restartAll();
  }

  // Contents.

  /** See {@link Snapshot.Loader#load}. */
  boolean load(StoredMessage message, long queue) {
    if (message.content() != null || message.isLost()) {
      return true;
    }
    Id id = new Id(message.origin(), message.sequence());
    if (wanted.containsKey(id)) {
      return false;
    }
    if (log.load(message)) {
      return true;
    }
    log.checkpointSoon();
    Wanted content = new Wanted(message, queue, environment.uptimeMillis(), new HashSet<>());
    if (ask(content)) {
      wanted.put(id, content);
    }
    return message.isLost();
  }

  /** Repeats the open requests. Called every second. */
  void tick() {
    wanted.values().removeIf(content -> !content.message().isQueued() || !ask(content));
  }

  /** Asks the next node. Returns false if the content is lost, because no member has it. */
  private boolean ask(Wanted content) {
    StoredMessage message = content.message();
    for (Peer peer : peers.responsive()) {
      if (!content.lacking().contains(peer.name())) {
        peer.send(new PeerMessage.Fetch(content.queue(), message.origin(), message.sequence()));
        return true;
      }
    }
    boolean isRecent = environment.uptimeMillis() - content.sinceMillis() < DELIVERY_NEWS_MILLIS;
    if (!peers.reachesAll() || (isRecent && !peers.isAlone())) {
      return true;
    }
    message.markLost();
    listener.unrecoverable(message.realm(), 1);
    return false;
  }

  void answer(Peer peer, PeerMessage.Fetch fetch) {
    Mailbox likely = table.find(fetch.queue());
    StoredMessage message = likely == null ? null : likely.find(fetch.origin(), fetch.sequence());
    if (message == null) {
      message =
          table.mailboxes().stream()
              .map(mailbox -> mailbox.find(fetch.origin(), fetch.sequence()))
              .filter(Objects::nonNull)
              .findAny()
              .orElse(null);
    }
    Content content = message != null && log.load(message) ? message.content() : null;
    peer.send(new PeerMessage.Fetched(fetch.origin(), fetch.sequence(), content));
  }

  void received(Peer peer, PeerMessage.Fetched fetched) {
    Id id = new Id(fetched.origin(), fetched.sequence());
    Wanted content = wanted.get(id);
    if (content == null) {
      return;
    }
    if (fetched.content() != null) {
      log.restore(content.message(), fetched.content());
      wanted.remove(id);
    } else if (content.lacking().add(peer.name()) && !ask(content)) {
      wanted.remove(id);
    }
  }
}
