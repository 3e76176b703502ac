package io.starling.kit.log;

import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One node's part of a replicated log: the sequence that it writes, and its replicas of other
 * nodes' sequences. Every node creates its own instance.
 *
 * <pre>{@code
 * if (log.hasRoom() && log.append(message)) {
 *   log.flush();
 *   if (!log.whenReplicated(delay -> reply(delay))) {
 *     reply(null); // It is confirmed already.
 *   }
 * }
 * }</pre>
 *
 * <p>A confirmed entry is on the disks of {@link LogPolicy#copies} nodes, or of all that were
 * reachable unless the policy is strict. Its {@link ZoneRule} decides which nodes these are. A
 * number is never given to two entries of a sequence, unless a disk is restored to an older state
 * and no other node shows that; {@link LocalLog#divergence} lets readers detect that.
 *
 * <p>The user passes messages of other nodes to {@link #receive}, calls {@link LogHost#tick} once a
 * second and {@link #tidy} at the start and once a minute, and finally calls {@link #close}.
 *
 * <p>Threads: safe for all. Only {@link #close} and the methods of {@link #local} wait for the
 * disk.
 *
 * @param <T> a message that is queued in memory
 */
public final class ReplicatedLog<T> {

  private final String name;
  private final LogHost host;
  private final LocalLogs local;
  private final LogWriter<T> writer;
  private final Replicator replicator;
  private final Repair repair;
  private final SoleCopies soleCopies;
  private final Scrubber scrubber;
  private final ReplicaInbox inbox;

  /**
   * Identifies a log.
   *
   * @param kind what operators call such a log, such as {@code history}
   * @param name distinguishes it from others of its kind
   */
  public record Name(String kind, String name) {}

  /**
   * What a log starts with.
   *
   * @param generation see {@link #generation}
   */
  public record Setup(Name name, LogFiles files, LogPolicy policy, long generation) {}

  /** Creates a log. Its files are opened when they are first needed. */
  public ReplicatedLog(LogHost host, Setup setup, LogUser<T> user, LogNetwork network) {
    this.name = setup.name.kind + " " + setup.name.name;
    this.host = host;
    this.local = new LocalLogs(setup, host.scheduler(), user, network::isClustered);
    LogContext context =
        new LogContext(setup.name, host, local, new ReplicaWriter(local, user), network);
    KnownHolders holders = new KnownHolders();
    this.writer = new LogWriter<>(context, user);
    this.replicator = writer.replicator();
    this.repair = new Repair(context, replicator, holders);
    this.soleCopies = new SoleCopies(context, holders);
    this.scrubber = new Scrubber(context);
    this.inbox = new ReplicaInbox(context, user, scrubber, holders, writer::outdated);
  }

  // --------------------------------------------------------------------------------- writing

  /** Returns whether new messages should be accepted now. */
  public boolean hasRoom() {
    return failure() == null && !isFull() && host.hasRoom() && replicator.canConfirm();
  }

  /** Queues a message until {@link #flush}, even without room. Returns false after the close. */
  public boolean append(T message) {
    return writer.append(message);
  }

  /** Starts to write the queued messages, which share one sync. */
  public void flush() {
    writer.flush();
  }

  /** Replaces each queued message by one of the same size, in {@link LogUser#beforeWrite}. */
  public void updateQueued(UnaryOperator<T> update) {
    writer.updateQueued(update);
  }

  /**
   * Waits until all messages that were appended so far are confirmed. Do not rely on the outcome if
   * {@link LogHost#isLeaving} was true after the append, because the hand-over may have missed it.
   *
   * @param then takes null when they are confirmed, or the reason for a delay. Delayed messages
   *     stay queued unless the log is closed. It is called at most once, on any thread
   * @return false if there is nothing to wait for; {@code then} is not called in that case
   */
  public boolean whenReplicated(Consumer<@Nullable String> then) {
    if (writer.whenReplicated(delay -> then.accept(delay == null ? delayAtStop() : delay))) {
      return true;
    }
    String delay = delayAtStop();
    if (delay != null) {
      then.accept(delay);
    }
    return delay != null;
  }

  private @Nullable String delayAtStop() {
    return host.isClosingLinks() && replicator.lacksReplicas()
        ? "this node is stopping, and can no longer replicate it"
        : null;
  }

  /**
   * Copies an entry to another node if only a replica on this node has it. Does nothing if no node
   * is reachable, or if the policy wants one copy.
   *
   * @return fails if all reachable nodes refuse the entry
   */
  public CompletableFuture<?> copyIfSole(long id) {
    return soleCopies.copy(id);
  }

  /** Flushes, and completes when all messages are on this node's disk or the disk has failed. */
  public CompletableFuture<?> whenWritten() {
    return writer.whenWritten();
  }

  /** Deletes all entries and replicas on this node, soon. The numbering continues. */
  public void clear() {
    writer.clear();
  }

  /** Returns a number that distinguishes this log from deleted ones of the same name. */
  public long generation() {
    return local.generation();
  }

  /**
   * Sets the generation. A higher one drops the queued messages and the files, soon.
   *
   * @param dropped takes the number of queued messages that will never be written
   */
  public void setGeneration(long generation, LongConsumer dropped) {
    writer.setGeneration(generation, dropped);
  }

  /** Applies another policy from the next write on. */
  public void setPolicy(LogPolicy policy) {
    LogPolicy before = local.policy();
    local.setPolicy(policy);
    if (policy.zones() != before.zones() || policy.copies() != before.copies()) {
      replicator.resume();
    }
  }

  // --------------------------------------------------------------------------------- reading

  /** Returns the entries that this node has. */
  public LocalLogs local() {
    return local;
  }

  /** Returns the other nodes that are known to have appended entries. */
  public KnownWriters writers() {
    return inbox.writers();
  }

  /** Returns why entries cannot be written now, or null. */
  public @Nullable String failure() {
    return writer.failure();
  }

  /** Returns whether the entries that a {@link RetentionHold} keeps have reached a limit. */
  public boolean isFull() {
    return writer.isFull();
  }

  /** Returns whether some entries are on fewer nodes than the policy requires. */
  public boolean lacksReplicas() {
    return replicator.lacksReplicas() || repair.lacksReplicas();
  }

  /** Returns the number of damaged entries that have no replacement on this node. */
  public long damagedEntries() {
    return scrubber.damagedEntries();
  }

  // ----------------------------------------------------------------------------- other nodes

  /**
   * Handles a message that another node has passed to {@link LogNetwork#send}.
   *
   * @param generation the value of {@link #generation} against which the message was checked
   * @param answer takes the answer for the sender, on any thread
   */
  public void receive(String sender, long generation, ByteBuffer message, LongConsumer answer) {
    inbox.receive(sender, generation, message, answer);
  }

  /**
   * Announces the latest number to the nodes that have no replica, if that is due. Call it once a
   * second while a member is missing, if {@link LogUser#receiving} needs these numbers.
   *
   * @param outageMillis how long the member has been missing
   */
  public void announceLatest(long outageMillis) {
    replicator.announceLatest(outageMillis);
  }

  // ----------------------------------------------------------------------------- maintenance

  /** Opens the files, evicts what exceeds the limits, and checks the replicas. */
  public void tidy() {
    writer.tidy();
    repair.tidy();
  }

  /** Checks the replicas soon, and rebuilds the missing ones even if a member is missing. */
  public void repair() {
    repair.request();
  }

  void tick() {
    writer.tick();
    replicator.tick();
    repair.tick();
  }

  long scrub(long bytes) {
    return scrubber.step(bytes);
  }

  CompletableFuture<?> handOver() {
    return whenWritten()
        .thenComposeAsync(
            _ ->
                failure() == null
                    ? repair.handOver()
                    : CompletableFuture.failedFuture(
                        new IOException("queued events cannot be written to disk: " + failure())),
            host.scheduler()::maintain)
        .exceptionally(
            failure -> {
              String reason = name + ": " + FailureText.of(failure);
              throw new CompletionException(new IOException(reason, failure));
            });
  }

  /** Drops the queued messages, and closes the files. They stay on disk. */
  public void close() {
    writer.close();
  }
}
