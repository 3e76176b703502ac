package io.starling.cluster.link;

import java.time.Duration;

/**
 * The time that each step of opening a link may take. It doubles when a step with another node
 * times out, because a fixed limit would make a starved machine repeat the same work without end.
 * It returns to the configured value after a minute without such a timeout.
 *
 * <p>Threads: confined to the cluster's event loop. Times are nanoseconds of an arbitrary origin.
 */
final class HandshakeTimeout {

  private static final int FACTOR_MAX = 8;
  private static final long MEMORY = Duration.ofMinutes(1).toNanos();

  private final long configured;
  private long extended;
  private long expiredAt;

  HandshakeTimeout(Duration configured) {
    this.configured = configured.toNanos();
    this.extended = this.configured;
  }

  /** Returns the limit for a step that begins now. */
  long nanos(long now) {
    return now - expiredAt < MEMORY + extended ? extended : configured;
  }

  /** Records that a step did not finish in time. Steps with the same limit double it only once. */
  void expired(long limit, long now) {
    extended = Math.clamp(2 * limit, nanos(now), FACTOR_MAX * configured);
    expiredAt = now;
  }
}
