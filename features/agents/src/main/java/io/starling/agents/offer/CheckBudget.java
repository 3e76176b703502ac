package io.starling.agents.offer;

import java.util.function.Supplier;

/**
 * What one check against a schema may take. Others choose the schema and the value, and a short
 * schema can make much work of a short value. It is counted as memory, of which each step takes
 * some.
 *
 * <p>Threads: belongs to one at a time.
 */
final class CheckBudget {

  /** Of the check that a thread is at. */
  private static final ScopedValue<CheckBudget> PRESENT = ScopedValue.newInstance();

  /** Deeper ones would not fit on the stack of a thread. */
  private static final int DEPTH_MAX = 300;

  private final Supplier<RuntimeException> end;
  private long left;
  private int depth;

  /** How long the way was to the schema that is looked at, by references. */
  private int way;

  /**
   * Makes one that nothing was taken of.
   *
   * @param size in bytes
   * @param end what is thrown when it takes more
   */
  CheckBudget(long size, Supplier<RuntimeException> end) {
    this.left = size;
    this.end = end;
  }

  static CheckBudget present() {
    return PRESENT.get();
  }

  /** Does something that may take as much. */
  <T> T run(Supplier<T> work) {
    return ScopedValue.where(PRESENT, this).call(work::get);
  }

  void take(long size) {
    left -= size;
    if (left < 0) {
      throw end.get();
    }
  }

  /**
   * Goes to a schema inside of the present one, or to another one; {@link #leave} follows.
   *
   * @param steps how long the way there is
   * @throws IllegalArgumentException when that leads too deep
   */
  void enter(int steps) {
    if (++depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "is infinitely recursive, or is nested in more than " + DEPTH_MAX + " levels");
    }
    way += steps;
    take(way);
  }

  void leave(int steps) {
    depth--;
    way -= steps;
  }
}
