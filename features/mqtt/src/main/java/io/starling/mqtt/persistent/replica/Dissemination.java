package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.Snapshot;
import io.starling.mqtt.persistent.state.StoredMessage;
import java.util.Comparator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each peer gets this node's changes, and which contents it gets. A change goes at
 * once to the nodes that act on it, and to enough others for its commit. A message also goes to its
 * holders. The remaining nodes get the changes in bulk, within {@link Replica#LAG_MILLIS}.
 *
 * <p>A peer always gets a gapless prefix of the changes. To the rest of the store, a delayed change
 * therefore looks like a slow link.
 */
final class Dissemination {

  /** A reader that lags by more fetches the contents when it is ready for them. */
  private static final long PUSHED_QUEUE_BYTES_MAX = 1 << 20;

  /** A node whose readers are not among a message's first queues fetches the content. */
  private static final int SAMPLED_QUEUES_MAX = 256;

  private final Environment environment;
  private final SessionTable table;
  private final Peers peers;
  private final Contents contents;
  private long unsentWeight;
  private long weightMax;

  /** The sequence numbers of the latest message, and of the latest change that a client awaits. */
  private long lastMessage;

  private long awaited;

  Dissemination(Environment environment, SessionTable table, Peers peers, Contents contents) {
    this.environment = environment;
    this.table = table;
    this.peers = peers;
    this.contents = contents;
  }

  /** See {@link Replica#limitLag}. */
  void limitLag(long bytes) {
    weightMax = bytes;
  }

  /** Applies a change of this node, and makes it due for the nodes that act on it. */
  void write(Change change, long sequence) {
    lastMessage = change instanceof Change.Enqueue ? sequence : lastMessage;
    if (!peers.placement().isPartial()) {
      table.apply(change, environment.origin(), sequence);
      return;
    }
    switch (change) {
      case Change.Update update -> update(update, sequence);
      case Change.Enqueue enqueue -> enqueue(enqueue, sequence);
      case Change.Advance advance -> advance(advance, sequence);
    }
  }

  private void update(Change.Update update, long sequence) {
    SessionRecord before = table.mailbox(update.id()).record();
    table.apply(update, environment.origin(), sequence);
    if (update.record().changesMatching(before)) {
      peers.flushAll();
    } else {
      peers.flush(peers.stewards().of(update.id()));
    }
  }

  private void enqueue(Change.Enqueue enqueue, long sequence) {
    table.apply(enqueue, environment.origin(), sequence);
    unsentWeight += enqueue.message().size();
    if (enqueue.targets().length >= peers.placement().nodes().size()) {
      peers.flushAll();
      return;
    }
    for (long queue : enqueue.targets()) {
      peers.flush(peers.stewards().of(queue));
      String reader = readerOf(queue);
      if (reader != null) {
        peers.flush(reader);
      }
    }
  }

  /** Any node must be able to continue a QoS 2 exchange, even if all holders are unreachable. */
  private void advance(Change.Advance advance, long sequence) {
    Mailbox mailbox = table.mailbox(advance.id());
    long bytes = mailbox.bytes();
    boolean wasAtQos2 = mailbox.progress().hasQos2State();
    table.apply(advance, environment.origin(), sequence);
    unsentWeight += bytes - mailbox.bytes();
    if (wasAtQos2 || advance.progress().hasQos2State()) {
      peers.flushAll();
    }
  }

  /** Returns the node that delivers a queue's messages, or null if its client is offline. */
  private @Nullable String readerOf(long queue) {
    Mailbox mailbox = table.find(queue);
    SessionRecord session = mailbox == null ? null : mailbox.session();
    if (session != null) {
      return session.state() == SessionRecord.State.ONLINE ? session.node() : null;
    }
    Group group = table.group(queue);
    return group != null && group.online().findAny().isPresent()
        ? peers.stewards().of(queue)
        : null;
  }

  /** Queues the batch of a turn for all peers. */
  void add(Batch batch) {
    if (!peers.all().isEmpty()) {
      long last = batch.reached().get(environment.origin());
      byte[] encoded = BatchCodec.forNetwork(batch);
      peers.feed(new Feed.Entry(batch, encoded, last, unsentWeight, environment.uptimeMillis()));
    }
    unsentWeight = 0;
  }

  /** A client waits for the commit of the changes up to a sequence number. */
  void expedite(long sequence) {
    awaited = sequence;
  }

  /** Returns whether a message was published here after the latest committed change. */
  boolean isTentative(StoredMessage message, long committed) {
    return message.origin() == environment.origin() && message.sequence() > committed;
  }

  /** Sends each peer what is due, as far as its window allows. */
  void send(long committed) {
    Placement placement = peers.placement();
    Set<String> holders = placement.holdersOf(environment.origin());
    long latest = table.seen().get(environment.origin());
    if (placement.isPartial() && latest > committed) {
      spread(latest, 1, holders);
      spread(awaited, 2, holders); // One frozen node must not delay the client.
    }
    // Any peer's status can commit a message, so it must not arrive without its content before.
    long safe = lastMessage > committed ? committed : latest;
    long now = environment.uptimeMillis();
    for (Peer peer : peers.all()) {
      Feed feed = peer.feed();
      boolean isHolder = !placement.isPartial() || holders.contains(peer.name());
      if (!placement.isPartial() || feed.isOverdue(now, weightMax)) {
        feed.flushThrough(latest);
      } else if (isHolder) {
        feed.flushThrough(lastMessage);
      }
      peer.sendChanges(
          new SnapshotContents(peer, committed),
          isHolder ? feed::takeWithContents : () -> feed.take(safe, it -> isReadBy(peer, it)));
    }
  }

  /** Makes changes due for holders, until some number of responsive peers get them. */
  private void spread(long sequence, int count, Set<String> holders) {
    long missing =
        count - peers.responsive().stream().filter(it -> it.feed().isDueThrough(sequence)).count();
    if (missing > 0) {
      peers.responsive().stream()
          .filter(peer -> holders.contains(peer.name()) && !peer.feed().isDueThrough(sequence))
          .sorted(Comparator.comparingLong(Peer::silentMillis))
          .limit(missing)
          .forEach(peer -> peer.feed().flushThrough(sequence));
    }
  }

  private boolean isReadBy(Peer peer, Change.Enqueue enqueue) {
    for (int i = 0; i < Math.min(enqueue.targets().length, SAMPLED_QUEUES_MAX); i++) {
      long queue = enqueue.targets()[i];
      Mailbox mailbox = table.find(queue);
      if (mailbox != null
          && mailbox.bytes() - enqueue.message().size() <= PUSHED_QUEUE_BYTES_MAX
          && peer.name().equals(readerOf(queue))) {
        return true;
      }
    }
    return false;
  }

  /** The contents in a peer's snapshot. */
  private final class SnapshotContents implements Snapshot.Loader {

    private final Peer peer;
    private final long committed;

    SnapshotContents(Peer peer, long committed) {
      this.peer = peer;
      this.committed = committed;
    }

    /** The peer's status can commit a message, so it gets those that may be on only one disk. */
    @Override
    public boolean needsContent(StoredMessage message) {
      if (message.isAbsent()) {
        return false;
      }
      return isTentative(message, committed)
          || !message.isWritten()
          || peers.placement().isHolder(peer.name(), message.origin());
    }

    @Override
    public boolean load(StoredMessage message, long queue) {
      return contents.load(message, queue);
    }
  }
}
