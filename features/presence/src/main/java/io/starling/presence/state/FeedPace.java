package io.starling.presence.state;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a node sends its changes to the other nodes. A few rounds can follow each other at
 * once, but a steady stream of changes is sent in fewer and larger ones.
 *
 * <p>Every node sends to every other, so the pause grows with the square of the links. That keeps
 * the messages of the whole cluster at about 1,000 per second, until the pause reaches its limit.
 */
final class FeedPace {

  /** The rounds that need no pause after a quiet period. */
  static final int BURST = 3;

  private static final int BATCH_INTERVALS_MAX = 2;

  private final long pauseMax;
  private long allowedAt = Long.MIN_VALUE;

  FeedPace(PresenceSettings settings) {
    this.pauseMax = BATCH_INTERVALS_MAX * settings.batchInterval().toNanos();
  }

  /** Returns the earliest time for the next round. */
  long allowedAt() {
    return allowedAt;
  }

  void sent(long links, long now) {
    long pause = Math.min(TimeUnit.MILLISECONDS.toNanos(links * links), pauseMax);
    allowedAt = Math.max(allowedAt, now - (BURST - 1) * pause) + pause;
  }
}
