package io.starling.router.quota;

import io.starling.router.port.Resource;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * The resource counts of a user, address or realm, across all loops.
 *
 * <p>Threads: safe for all.
 */
@SuppressWarnings("EnumOrdinal") // Indexes of an array that is never stored.
final class Counts {

  private final AtomicIntegerArray counts = new AtomicIntegerArray(Resource.values().length);

  /**
   * Takes as many of the wanted units as the limit allows.
   *
   * @param max the limit, or 0 for none
   * @return the number taken
   */
  int enter(Resource resource, long max, int wanted) {
    int i = resource.ordinal();
    if (max == 0) {
      counts.addAndGet(i, wanted);
      return wanted;
    }
    while (true) {
      int present = counts.get(i);
      int taken = (int) Math.min(wanted, max - present);
      if (taken <= 0) {
        return 0;
      }
      if (counts.compareAndSet(i, present, present + taken)) {
        return taken;
      }
    }
  }

  /** Releases units. */
  void leave(Resource resource, int number) {
    counts.addAndGet(resource.ordinal(), -number);
  }

  int get(Resource resource) {
    return counts.get(resource.ordinal());
  }
}
