package io.starling.router.quota;

import io.starling.router.port.Resource;

/**
 * A loop's part of a realm's limit on open calls. The count changes with most messages, so a loop
 * takes and releases slots in batches. Together, the loops never exceed the limit, and at most an
 * eighth of it is held unused.
 *
 * <p>Threads: belongs to one loop.
 */
final class LeasedCalls {

  private static final int LEASED_PART = 8;
  private static final int PLACES_MAX = 256;

  private final Counts shared;
  private final int loops;
  private int free;

  LeasedCalls(Counts shared, int loops) {
    this.shared = shared;
    this.loops = loops;
  }

  /** Takes a slot, or returns false if none is free. */
  boolean enter(long max) {
    if (free == 0) {
      free = shared.enter(Resource.CALLS, max, Math.max(1, places(max)));
    }
    if (free == 0) {
      return false;
    }
    free--;
    return true;
  }

  /** Releases slots. */
  void leave(long max, int number) {
    free += number;
    int most = places(max);
    if (free > 2 * most) {
      shared.leave(Resource.CALLS, free - most);
      free = most;
    }
  }

  /** Returns all unused slots to the realm. */
  void giveBack() {
    shared.leave(Resource.CALLS, free);
    free = 0;
  }

  /** Returns the batch size. A loop holds at most twice as many unused slots. */
  private int places(long max) {
    if (loops == 1) {
      return 0;
    }
    long part = max == 0 ? PLACES_MAX : max / (2L * LEASED_PART * loops);
    return part == 1 ? 0 : (int) Math.min(part, PLACES_MAX);
  }
}
