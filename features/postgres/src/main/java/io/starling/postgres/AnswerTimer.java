package io.starling.postgres;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Shows whether a thread has waited too long for the database, which that thread cannot report.
 *
 * <p>Threads: one starts and stops it, and all can read it.
 */
public final class AnswerTimer {

  static final Duration PATIENCE = Duration.ofSeconds(10);

  private volatile @Nullable Long startNanos;

  /** Creates a stopped timer. */
  public AnswerTimer() {}

  /** Notes that a request begins. */
  public void start() {
    startNanos = System.nanoTime();
  }

  /** Notes that the request has ended. */
  public void stop() {
    startNanos = null;
  }

  /** Returns whether a request is running, and is overdue at the given time. */
  public boolean isOverdue(long nowNanos) {
    Long start = startNanos;
    return start != null && nowNanos - start >= PATIENCE.toNanos();
  }
}
