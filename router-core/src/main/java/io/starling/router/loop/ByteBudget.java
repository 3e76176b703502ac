package io.starling.router.loop;

/**
 * A byte counter with a limit.
 *
 * <p>Threads: belongs to one loop.
 */
public final class ByteBudget {

  private final long most;
  private long taken;

  ByteBudget(long most) {
    this.most = most;
  }

  /** Takes bytes, or returns false if that would exceed the limit. */
  public boolean take(long bytes) {
    if (bytes > most - taken) {
      return false;
    }
    taken += bytes;
    return true;
  }

  public void giveBack(long bytes) {
    taken -= bytes;
  }
}
