package io.starling.cluster.port;

import io.starling.cluster.port.ClusterStatus.Traffic;
import io.starling.router.port.NodeMessage;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * The counters for one other node, or for all nodes. Each loop has its own row of counters, and the
 * cluster's thread has the last row.
 *
 * <p>Threads: only its own thread writes a row. Any thread can read slightly stale values.
 */
@SuppressWarnings("EnumOrdinal") // A count is an addition to a plain array.
public final class Counts {

  private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(long[].class);

  /** Rows of different threads do not share a cache line. */
  private static final int PADDING = 8;

  private final @Nullable Counts all;
  private final long[][] rows;

  /**
   * Starts at zero.
   *
   * @param all the totals, which also get each addition; null for the totals themselves
   */
  public Counts(int loops, @Nullable Counts all) {
    this.all = all;
    this.rows = new long[loops + 1][ClusterCounter.values().length + PADDING];
  }

  /** Adds a number, on the thread of a loop. */
  public void add(int loop, ClusterCounter counter, long number) {
    long[] row = rows[loop];
    int i = counter.ordinal();
    ELEMENT.setOpaque(row, i, row[i] + number);
    if (all != null) {
      all.add(loop, counter, number);
    }
  }

  /** Adds a number, on the cluster's thread. */
  public void add(ClusterCounter counter, long number) {
    add(rows.length - 1, counter, number);
  }

  public void sent(int loop, NodeMessage message, int bytes) {
    add(loop, ClusterCounter.BYTES_SENT, bytes);
    if (message instanceof NodeMessage.Published) {
      add(loop, ClusterCounter.EVENTS_SENT, 1);
    } else if (message instanceof NodeMessage.Offered) {
      add(loop, ClusterCounter.CALLS_SENT, 1);
    }
  }

  public void received(int loop, NodeMessage message) {
    if (message instanceof NodeMessage.Published) {
      add(loop, ClusterCounter.EVENTS_RECEIVED, 1);
    } else if (message instanceof NodeMessage.Offered) {
      add(loop, ClusterCounter.CALLS_RECEIVED, 1);
    }
  }

  /** Returns the sum of all threads. */
  public long get(ClusterCounter counter) {
    long sum = 0;
    for (long[] row : rows) {
      sum += (long) ELEMENT.getOpaque(row, counter.ordinal());
    }
    return sum;
  }

  /** Returns the counters for the cluster status. */
  public Traffic traffic(long queuedBytes) {
    return new Traffic(
        get(ClusterCounter.EVENTS_SENT),
        get(ClusterCounter.EVENTS_RECEIVED),
        get(ClusterCounter.EVENTS_LOST),
        get(ClusterCounter.CALLS_SENT),
        get(ClusterCounter.CALLS_RECEIVED),
        get(ClusterCounter.DROPPED),
        queuedBytes);
  }
}
