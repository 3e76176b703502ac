package io.starling.router.loop;

/**
 * A loop's reservation of the {@link RoutingMemory}. Its sessions take from it, so the shared
 * counter is touched only when the reservation is used up.
 *
 * <p>A session gets at most half of what the others leave, so there is always memory for the next
 * session. Subscriptions and registrations leave a reserve for calls. {@link RealmRoutingShare}
 * adds the limits of a realm.
 *
 * <p>Threads: belongs to one loop.
 */
public final class RoutingShare {

  private static final int CALLS_PART = 8;

  private final RoutingMemory all;
  private long free;

  public RoutingShare(RoutingMemory all) {
    this.all = all;
  }

  /** Returns the size of the node's routing memory, in bytes. */
  public long size() {
    return all.size();
  }

  /**
   * Takes memory for a call.
   *
   * @param has the bytes that the session already holds
   * @return false if the session's share has no room
   */
  public boolean takeForCall(long bytes, long has) {
    return take(bytes, has, 0);
  }

  /** Like {@link #takeForCall}, for a subscription or registration. */
  public boolean takeForLong(long bytes, long has) {
    // If one realm's calls have used the reserve, other realms can still subscribe.
    return take(bytes, has, Math.min(all.size() / CALLS_PART, available() / 2));
  }

  /** Returns the bytes that this loop could take. */
  long available() {
    return all.free() + free;
  }

  long portion() {
    return all.portion();
  }

  private boolean take(long bytes, long has, long reserve) {
    // Equivalent to: has + bytes > (has + available - reserve) / 2.
    if (has + 2 * bytes > available() - reserve) {
      return false;
    }
    if (free < bytes) {
      if (all.take(all.portion())) {
        free += all.portion();
      }
      if (free < bytes) {
        if (!all.take(bytes - free)) {
          return false;
        }
        free = bytes;
      }
    }
    free -= bytes;
    return true;
  }

  public void giveBack(long bytes) {
    free += bytes;
    long portion = all.portion();
    if (free > 2 * portion) {
      all.giveBack(free - portion);
      free = portion;
    }
  }
}
