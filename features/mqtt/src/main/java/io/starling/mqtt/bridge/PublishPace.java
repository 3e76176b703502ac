package io.starling.mqtt.bridge;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Spaces a rule's messages evenly, so that no second has more of them than the connection's rate. A
 * token bucket would send its burst on top of that rate, and the broker would discard the burst.
 *
 * <p>Threads: belongs to the rule's event loop.
 */
final class PublishPace {

  /** How much lost time a late timer may make up for. */
  private static final long CATCH_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** A second, the catch-up, and a margin for messages that the network delays unevenly. */
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(1050);

  private final long interval;
  private long dueAt;

  /** {@code perSecond} is null for no limit. */
  PublishPace(@Nullable Integer perSecond, long now) {
    this.interval = perSecond == null ? 0 : Math.ceilDiv(PERIOD_NANOS, perSecond);
    this.dueAt = now;
  }

  /** Returns the nanoseconds until the next message may be sent; 0 if it may be now. */
  long delay(long now) {
    return Math.max(0, dueAt - now);
  }

  void sent(long now) {
    dueAt = now + Math.max(dueAt - now, -CATCH_UP_NANOS) + interval;
  }
}
