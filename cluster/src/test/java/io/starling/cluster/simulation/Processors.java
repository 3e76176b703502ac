package io.starling.cluster.simulation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The cores of a machine on which all simulated nodes run. Each node has one thread, and the
 * threads that have work share the cores equally.
 *
 * <p>The costs come from real nodes that use only the first JIT tier: an idle node needs 18 ms per
 * second for about 40 messages, and a join costs each other node 65 ms.
 */
public final class Processors {

  /** The cost of sending or of receiving one message. */
  static final long MESSAGE = Duration.ofNanos(400_000).toNanos();

  /** The cost of reopening one connection, at each end. */
  static final long HANDSHAKE = Duration.ofMillis(10).toNanos();

  /** The cost of opening a new link, at each end. */
  static final long NEW_LINK = Duration.ofMillis(40).toNanos();

  private static final long TIME_SLICE = Duration.ofMillis(2).toNanos();

  private record Task(long nanos, Runnable action) {}

  private final Simulation simulation;
  private double cores = Double.POSITIVE_INFINITY;
  private int busyThreads;
  private long usedNanos;

  Processors(Simulation simulation) {
    this.simulation = simulation;
  }

  /** Makes work take time from now on. Without this call, it takes none. */
  public void limit(double machineCores) {
    cores = machineCores;
  }

  boolean isLimited() {
    return Double.isFinite(cores);
  }

  /** Returns the CPU time that all nodes have used since the cores were limited. */
  public Duration used() {
    return Duration.ofNanos(usedNanos);
  }

  /** The thread of one process. It runs its tasks in order. */
  final class Worker {

    private final Queue<Task> tasks = new ArrayDeque<>();
    private long debt;
    private boolean isBusy;

    /** Runs an action when the thread has spent some CPU time on it. */
    void submit(long nanos, Runnable action) {
      tasks.add(new Task(nanos, action));
      if (!isBusy) {
        isBusy = true;
        busyThreads++;
        next();
      }
    }

    /** Adds to the cost of the running task, which delays the next one. */
    void charge(long nanos) {
      debt += isLimited() ? nanos : 0;
    }

    private void next() {
      Task task = tasks.poll();
      if (task == null && debt == 0) {
        isBusy = false;
        busyThreads--;
        return;
      }
      long nanos = debt + (task == null ? 0 : task.nanos);
      debt = 0;
      spend(nanos, task == null ? () -> {} : task.action);
    }

    private void spend(long nanos, Runnable action) {
      long slice = Math.min(nanos, TIME_SLICE);
      usedNanos += slice;
      simulation.after(
          (long) (slice / Math.min(1, cores / busyThreads)),
          () -> {
            if (slice < nanos) {
              spend(nanos - slice, action);
            } else {
              action.run();
              next();
            }
          });
    }
  }
}
