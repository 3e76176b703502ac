package io.starling.router.loop;

import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Reservation;

/**
 * One loop's part of a {@link MemoryAccount}, for charges that change with every message. It
 * reserves a little more than it uses, so that most charges need not take the budget's lock. An
 * unused lease holds nothing, and needs no closing.
 *
 * <p>Threads: belongs to one loop.
 */
public final class MemoryLease {

  private static final long SPARE_MIN = 4 << 10;
  private static final long SPARE_MAX = 256 << 10;

  private final Reservation reservation;
  private long used;

  public MemoryLease(MemoryAccount account) {
    this.reservation = account.open();
  }

  /** Charges bytes, unless the budget has no room for them. */
  public boolean take(long bytes) {
    long needed = used + bytes;
    if (needed > reservation.bytes() && !reservation.tryResize(needed + spare(needed))) {
      return false;
    }
    used = needed;
    return true;
  }

  /** Charges bytes that are in memory already, even if that overdraws the budget. */
  public void overdraw(long bytes) {
    used += bytes;
    if (used > reservation.bytes()) {
      reservation.resize(used);
    }
  }

  /** Releases bytes that were charged. */
  public void giveBack(long bytes) {
    used -= bytes;
    if (reservation.bytes() > used + 2 * spare(used)) {
      reservation.resize(used + spare(used));
    }
  }

  private static long spare(long used) {
    return used == 0 ? 0 : Math.clamp(used / 2, SPARE_MIN, SPARE_MAX);
  }
}
