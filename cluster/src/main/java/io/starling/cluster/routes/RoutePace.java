package io.starling.cluster.routes;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long a node waits after it has sent a batch of route changes to all other nodes.
 *
 * <p>A late route loses events, so a node waits only while sending takes a noticeable share of its
 * time. That needs a steady stream of changes, and many links or a busy machine. A batch's time
 * runs from when it was due, so it includes the wait for a processor.
 *
 * <p>Threads: belongs to one thread.
 */
public final class RoutePace {

  /** Sending may take 1/TIME_SHARE of the time. */
  private static final int TIME_SHARE = 50;

  /** The pauses that a quiet period saves up for a burst of changes. */
  private static final long CREDIT = TimeUnit.MILLISECONDS.toNanos(400);

  private static final long PAUSE_MAX_MILLIS = 200;

  private final int ringThreshold;
  private long allowedAt;
  private long dueAt;

  /**
   * Starts with full credit.
   *
   * @param ringThreshold the number of links above which other nodes forward the batches
   */
  public RoutePace(int ringThreshold, long now) {
    this.ringThreshold = ringThreshold;
    this.allowedAt = now - CREDIT;
    this.dueAt = now;
  }

  /** Records the time of a batch's first change. */
  public void changed(long at) {
    dueAt = later(dueAt, at);
  }

  /** Records that a batch was sent, and returns the pause after it in nanoseconds. */
  public long sent(long links, long now) {
    long cost = Math.clamp((now - dueAt) * TIME_SHARE, 0, capped(links * links));
    allowedAt = later(allowedAt, now - CREDIT) + cost;
    // The sender's time does not show the work of the nodes that forward a batch.
    long pause = Math.max(allowedAt - now, links > ringThreshold ? capped(links) : 0);
    dueAt = now + pause;
    return pause;
  }

  private static long later(long one, long other) {
    return one - other > 0 ? one : other;
  }

  private static long capped(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(Math.min(millis, PAUSE_MAX_MILLIS));
  }
}
