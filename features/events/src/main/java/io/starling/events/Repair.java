package io.starling.events;

import io.starling.router.port.RemoteNode;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes copies again that were lost with a disk, or have left the cluster with their node. {@link
 * Copying} looks ahead only, and ends with the node that has written the events.
 *
 * <p>A disk goes only with its process. So whenever the cluster is whole and consists of other
 * processes than before, a node asks others for the events that it has, and sends those that too
 * few have. A node that is merely away causes nothing: it comes back with its disk.
 *
 * <p>Threads: safe for all; never waits. The work is done on the one thread that a node has for it.
 */
final class Repair {

  private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

  /** What a node answers that writes the sequence still, and so looks after it. */
  static final long OWNED = -4;

  /** Between attempts. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** What a node has of a history. */
  interface Logs {

    /** Returns how many nodes shall have each event. */
    int copies();

    /** Returns the copies of other nodes' events; waits for the disk. */
    List<Stretch> held() throws IOException;

    /** Returns the own events that {@link Copying} will not send again. */
    Stretch own() throws IOException;

    /** Returns whether enough nodes accept new events. Until then {@link #own} may grow. */
    boolean hasEnoughHolders();
  }

  /** The events of a log from one number to another. */
  record Stretch(EventLog log, long first, long last) {}

  /** What an attempt holds for. */
  private record Cluster(Set<UUID> processes, int copies) {}

  private final String name;
  private final Copying.Nodes nodes;
  private final Logs logs;
  private final KnownHolders holders;
  private final EventWork work;
  private final AtomicBoolean isWorking = new AtomicBoolean();

  private volatile @Nullable Cluster seen;
  private volatile @Nullable Cluster repaired;
  private volatile @Nullable Cluster failed;
  private volatile long nextAttempt = System.nanoTime();
  private volatile boolean lacksCopies;

  /**
   * Makes one that has not looked yet.
   *
   * @param name of the history, for operators
   */
  Repair(String name, Copying.Nodes nodes, Logs logs, KnownHolders holders, EventWork work) {
    this.name = name;
    this.nodes = nodes;
    this.logs = logs;
    this.holders = holders;
    this.work = work;
  }

  /** Returns whether events were found on too few nodes, and are not on enough yet. */
  boolean lacksCopies() {
    return lacksCopies;
  }

  /** Begins when it is due; once a second. */
  void look() {
    List<RemoteNode> others = nodes.reachable();
    Cluster cluster =
        new Cluster(
            others.stream().map(RemoteNode::process).collect(Collectors.toSet()), logs.copies());
    Cluster done = repaired;
    if (done != null && !done.processes.containsAll(cluster.processes)) {
      repaired = null; // A newcomer may take copies, and be gone before the cluster is whole.
    }
    Cluster before = seen;
    seen = nodes.isWhole() ? cluster : null; // Twice: a link ends a moment before the whole does.
    boolean isSettled = cluster.equals(before) && cluster.equals(seen);
    boolean isDue = !cluster.equals(repaired) && System.nanoTime() - nextAttempt >= 0;
    if (isSettled && isDue && isWorking.compareAndSet(false, true)) {
      work.repair(() -> attempt(cluster, others));
    }
  }

  private void attempt(Cluster cluster, List<RemoteNode> others) {
    try {
      int wanted = Math.min(cluster.copies - 1, others.size());
      if (wanted == 0 || repairAll(others, wanted)) {
        repaired = cluster;
      } else {
        nextAttempt = System.nanoTime() + PAUSE_NANOS;
      }
      if (lacksCopies) {
        LOG.atInfo().addKeyValue("history", name).log("rebuilt lost replicas of events");
      }
      lacksCopies = false;
    } catch (IOException | RuntimeException failure) {
      nextAttempt = System.nanoTime() + PAUSE_NANOS;
      if (!cluster.equals(failed) && nodes.isWhole()) {
        failed = cluster;
        LOG.atWarn()
            .addKeyValue("history", name)
            .addKeyValue("error", failure.getMessage())
            .log("cannot rebuild lost replicas of events yet; retrying until it succeeds");
      }
    } finally {
      isWorking.set(false);
    }
  }

  /** Returns whether nothing is left to be looked at. */
  private boolean repairAll(List<RemoteNode> others, int wanted) throws IOException {
    RepairPass pass = RepairPass.ofRepair(nodes, others, holders, wanted, () -> lacksCopies = true);
    Set<Long> sequences = new HashSet<>();
    for (Stretch copy : logs.held()) {
      pass.replicate(copy);
      sequences.add(copy.log.sequence());
    }
    boolean isComplete = logs.hasEnoughHolders();
    Stretch own = logs.own();
    pass.replicate(own);
    sequences.add(own.log.sequence());
    holders.retain(sequences);
    pass.requireComplete();
    return isComplete;
  }
}
