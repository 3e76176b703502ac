package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.Snapshot;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.wamp.text.FailureText;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of the session table. It works in turns: {@link #beginTurn}, any number of
 * writes and received messages, and {@link #endTurn}, which sends and syncs them together.
 *
 * <p>Callbacks run at the end of a turn. They get false if their condition was not met in time.
 */
public final class Replica implements Closeable {

  /** The time after which a change is sent even to the nodes that do not act on it. */
  public static final long LAG_MILLIS = 15_000;

  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private static final long RETRY_MILLIS = 1000;
  private static final long COMPACTION_RETRY_MILLIS = 60_000;
  private static final long CACHE_IDLE_MILLIS = 5000;

  /**
   * How a replica stores changes.
   *
   * @param needsPeer whether a change waits for a second node even if none is reachable
   * @param slackBytes how much obsolete data the journal can have, besides as much as live data
   * @param replicas the number of nodes that store each message's content
   */
  public record Options(boolean needsPeer, long slackBytes, int replicas) {}

  private final Environment environment;
  private final SessionTable table;
  private final Options options;
  private final LogicalClock clock;
  private final SessionLog log;
  private final MissedEndings endings;
  private final Peers peers;
  private final Repair repair;
  private final Contents contents;
  private final Dissemination dissemination;
  private final Waiters commits;
  private final Waiters spreads;
  private final Waiters broadcasts;
  private final Waiters barriers;
  private List<Change> unsent = new ArrayList<>();
  private long sequence;
  private long synced;
  private long committed;

  /**
   * The latest {@link Peers#view} for which this node has started a barrier, and has passed one.
   */
  private long probedView;

  private long currentView;

  private long busyMillis;
  private long retryMillis;
  private long compactionMillis;
  private volatile @Nullable String failure;

  /** Creates a replica. {@link #load} must follow. */
  public Replica(
      Environment environment, SessionTable table, Options options, PeerListener listener) {
    this.environment = environment;
    this.table = table;
    this.options = options;
    this.clock = new LogicalClock(environment);
    this.log = new SessionLog(environment, table, options.slackBytes());
    this.endings = new MissedEndings(table, environment, this::write);
    this.peers = new Peers(environment, table, log, clock, listener, endings, options.replicas());
    this.repair = peers.repair();
    this.contents = peers.contents();
    this.dissemination = new Dissemination(environment, table, peers, contents);
    this.commits = new Waiters(environment);
    this.spreads = new Waiters(environment);
    this.broadcasts = new Waiters(environment);
    this.barriers = new Waiters(environment);
  }

  /** Fills the table from the disk. */
  public void load() throws IOException {
    repair.replay();
    if (repair.isIntact()) {
      endings.loaded();
    } else {
      peers.backfill().rebuild();
    }
  }

  /** Starts the search for other nodes. */
  public void start() {
    peers.start();
  }

  /** Returns the table. */
  public SessionTable table() {
    return table;
  }

  /** Returns the other nodes. */
  public Peers peers() {
    return peers;
  }

  /** Returns the logical clock. */
  public LogicalClock clock() {
    return clock;
  }

  /** Returns the clocks and the identity of this process. */
  public Environment environment() {
    return environment;
  }

  /** Returns why the store refuses sessions and messages, or null. Safe for all threads. */
  public @Nullable String failure() {
    String reason = failure;
    return reason == null && repair.hasGap()
        ? "the session journal is damaged, and must be restored from another node; start the other"
            + " nodes, or remove them as the alarm node_down describes"
        : reason;
  }

  /** Returns whether a failed disk keeps this node from working with the other nodes. */
  public boolean isCutOff() {
    return failure != null && !(peers.isAlone() && peers.isComplete());
  }

  /** Applies a change now, and stores it at the end of the turn. */
  public void write(Change change) {
    dissemination.write(change, ++sequence);
    unsent.add(change);
  }

  /** Returns the position of this node's latest change. */
  public VersionVector ownPosition() {
    return VersionVector.EMPTY.with(environment.origin(), sequence);
  }

  /** Adds a message to some queues. */
  public void enqueue(String realm, Content content, long[] targets) {
    enqueue(realm, content, targets, environment.latestMillis());
  }

  /** Adds a message whose expiry interval has started at a time of day. */
  public void enqueue(String realm, Content content, long[] targets, long millis) {
    StoredMessage message =
        new StoredMessage(
            realm.intern(),
            environment.origin(),
            sequence + 1,
            clock.current(),
            millis,
            content.size());
    message.setContent(content);
    write(new Change.Enqueue(message, targets));
  }

  /**
   * Puts the content of a message from a queue in memory, until the end of the turn. The content
   * stays null if it is lost.
   *
   * @return false if the content is absent or damaged, and another node may still provide it
   * @throws UncheckedIOException if the disk fails in another way
   */
  public boolean load(StoredMessage message, long queue) {
    busyMillis = environment.uptimeMillis();
    if (contents.load(message, queue)) {
      return true;
    }
    contents.readAhead(message, table.mailbox(queue));
    return false;
  }

  /** Returns false if a message's content is only on nodes that are missing. */
  public boolean isReachable(StoredMessage message) {
    return contents.isReachable(message);
  }

  /** Returns whether this node has recently needed a message that only missing nodes hold. */
  public boolean hasUnreachableMessages() {
    return contents.hasUnreachable() || peers.backfill().hasUnobtainable();
  }

  /** Returns whether this node has started without its data, and is getting it from other nodes. */
  public boolean isRebuilding() {
    return failure == null && peers.backfill().isRebuilding();
  }

  /** Returns whether this node has yet to copy messages that it is a holder of. */
  public boolean lacksCopies() {
    return peers.backfill().hasWork() || (isRebuilding() && table.total().messages() > 0);
  }

  /** See {@link Backfill#hurry}. */
  public void copySoon() {
    peers.backfill().hurry();
  }

  /** Sets the size of the queued and removed messages that any other node may be unaware of. */
  public void limitLag(long bytes) {
    dissemination.limitLag(bytes);
  }

  /**
   * Returns whether this node can act as a steward: it is not fenced, has caught up, and also has
   * the changes that were delayed when the stewards last changed.
   */
  public boolean isCurrent() {
    return peers.isCaughtUp() && currentView == peers.view() && !environment.isFenced();
  }

  /** Moves this node's contents to other nodes, and stops it from being a holder. */
  public void handOver(Consumer<Boolean> then) {
    if (failure != null) {
      then.accept(false);
      return;
    }
    whenEverywhere(
        hasSucceeded -> {
          if (hasSucceeded) {
            peers.handOver().start(then);
          } else {
            then.accept(false);
          }
        });
  }

  /** Makes this node a holder again after a {@link #handOver}. */
  public void cancelHandOver() {
    peers.handOver().cancel();
  }

  /** Returns whether a message was published here, and no other node has confirmed it yet. */
  public boolean isTentative(StoredMessage message) {
    return dissemination.isTentative(message, committed);
  }

  /** Waits until all changes so far are on this node's disk and on another node's. */
  public void whenCommitted(Consumer<Boolean> then) {
    dissemination.expedite(sequence);
    commits.add(sequence, then);
  }

  /** Waits until all changes so far are committed, and all responsive nodes have them. */
  public void whenEverywhere(Consumer<Boolean> then) {
    peers.flushAll();
    broadcasts.add(sequence, then);
  }

  /** Like {@link #whenEverywhere}, but lets the changes take up to {@link #LAG_MILLIS}. */
  public void whenSpread(Consumer<Boolean> then) {
    spreads.add(sequence, then);
  }

  /**
   * Waits until all responsive nodes have enforced the claims announced so far, and this node has
   * all changes that they had then.
   */
  public void barrier(Consumer<Boolean> then) {
    barriers.add(peers.probes().next(), then);
  }

  /** Runs {@code then} once the table has the changes that other nodes may be delaying. */
  public void whenCurrent(Runnable then) {
    if (peers.placement().isPartial()) {
      barrier(_ -> then.run());
    } else {
      then.run();
    }
  }

  /** Requests a checkpoint, which removes all obsolete data from the journal. */
  public void checkpointSoon() {
    log.checkpointSoon();
  }

  /** See {@link SessionLog#purge}. */
  public void purge(LongConsumer then) {
    log.purge(then);
  }

  /** Starts a turn. */
  public void beginTurn() {
    peers.beginTurn();
    repair.closeGap();
  }

  /** Handles a message of another node. A node whose disk has failed takes no part. */
  public void received(String node, byte[] message) {
    if (failure == null) {
      peers.received(node, message);
      repair.closeGap();
    }
  }

  /** Ends a turn, and returns whether another one is needed at once. */
  public boolean endTurn() {
    if (!unsent.isEmpty()) {
      Batch batch = new Batch(unsent, VersionVector.EMPTY, ownPosition());
      unsent = new ArrayList<>();
      log.add(batch);
      dissemination.add(batch);
      busyMillis = environment.uptimeMillis();
    }
    if (probedView != peers.view()) {
      catchUpWith(peers.view());
    }
    if (failure == null) {
      peers.probes().send();
      peers.pulls().send();
      peers.backfill().run();
    } else {
      peers.probes().discard();
    }
    boolean isCompacting = environment.uptimeMillis() >= retryMillis && store();
    return completeWaiters() || isCompacting || peers.probes().isDue();
  }

  private void catchUpWith(long view) {
    probedView = view;
    barrier(
        hasPassed -> {
          if (hasPassed) {
            currentView = view;
          } else {
            probedView = -1;
          }
        });
  }

  /** Returns whether a checkpoint is in progress. */
  private boolean store() {
    try {
      if (failure == null) {
        updateCommitted();
        dissemination.send(committed);
      }
      log.sync();
      synced = sequence;
      recovered();
      peers.sendStatus();
      peers.backfill().synced();
      peers.handOver().run();
      if (environment.uptimeMillis() - busyMillis > CACHE_IDLE_MILLIS) {
        busyMillis = environment.uptimeMillis();
        log.clearCache();
      }
    } catch (IOException | UncheckedIOException trouble) {
      if (failure == null) {
        LOG.atError().setCause(trouble).log("MQTT sessions cannot be stored");
      }
      failure = String.valueOf(trouble.getMessage());
      retryMillis = environment.uptimeMillis() + RETRY_MILLIS;
      peers.handOver().cancel();
      return false;
    }
    return compact();
  }

  private boolean compact() {
    if (environment.uptimeMillis() < compactionMillis || repair.hasGap()) {
      return false;
    }
    try {
      return log.compact(new CheckpointContents());
    } catch (IOException | UncheckedIOException trouble) {
      LOG.atWarn().addKeyValue("error", FailureText.of(trouble)).log("an MQTT checkpoint failed");
      compactionMillis = environment.uptimeMillis() + COMPACTION_RETRY_MILLIS;
      return false;
    }
  }

  private void recovered() {
    if (failure != null) {
      failure = null;
      LOG.atInfo().log("MQTT sessions can be stored again");
      peers.restartAll();
    }
  }

  /** A peer gets a message without its content only once it is committed. */
  private void updateCommitted() {
    long somewhere = 0;
    for (Peer peer : peers.responsive()) {
      somewhere = Math.max(somewhere, peer.stored().get(environment.origin()));
    }
    if (peers.isAlone() && peers.isCaughtUp() && (!options.needsPeer() || peers.isComplete())) {
      somewhere = Long.MAX_VALUE;
    }
    committed = Math.max(committed, Math.min(synced, somewhere));
  }

  private boolean completeWaiters() {
    updateCommitted();
    long everywhere = committed;
    long probe = Long.MAX_VALUE;
    for (Peer peer : peers.responsive()) {
      everywhere = Math.min(everywhere, peer.stored().get(environment.origin()));
      probe = Math.min(probe, peer.passedProbe(table.seen()));
    }
    boolean hasCommitted = commits.complete(committed);
    boolean hasBroadcast = broadcasts.complete(everywhere);
    boolean hasSpread = spreads.complete(everywhere);
    return barriers.complete(peers.isCaughtUp() ? probe : -1)
        || hasCommitted
        || hasBroadcast
        || hasSpread;
  }

  @Override
  public void close() throws IOException {
    log.close();
  }

  /** A checkpoint has the contents that the journal has. */
  private final class CheckpointContents implements Snapshot.Loader {

    @Override
    public boolean needsContent(StoredMessage message) {
      return !message.isAbsent();
    }

    @Override
    public boolean load(StoredMessage message, long queue) {
      return contents.load(message, queue);
    }
  }
}
