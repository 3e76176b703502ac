package io.starling.router.broker;

import io.starling.router.loop.SessionIds;
import java.util.concurrent.TimeUnit;

/**
 * Spreads the gap notices of a realm over time, so that its users do not all reload at once. All
 * notices of a session share a slot, so they take one write and cause one reload.
 */
record NoticeSpread(int slots) {

  static final NoticeSpread NONE = new NoticeSpread(1);

  private static final long SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int SESSIONS_PER_SLOT = 1_000;
  private static final int SLOTS_MAX = 50;

  /** Returns the spread for a realm with this many sessions in the whole cluster. */
  static NoticeSpread over(long sessions) {
    return new NoticeSpread(Math.clamp(sessions / SESSIONS_PER_SLOT, 1, SLOTS_MAX));
  }

  long delayNanos(long session) {
    return SessionIds.randomPartOf(session) % slots * SLOT_NANOS;
  }
}
