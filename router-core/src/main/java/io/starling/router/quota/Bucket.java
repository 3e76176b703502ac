package io.starling.router.quota;

/** A token bucket. It tolerates small backward steps in time. */
interface Bucket {

  /**
   * Takes a cost, if at least one unit is left.
   *
   * @return 0 if it was taken, otherwise the nanoseconds until a unit is available
   */
  long take(Rate rate, long now, long cost);

  /**
   * Takes a cost even if the bucket is empty.
   *
   * @return the nanoseconds until a unit is available
   */
  long charge(Rate rate, long now, long cost);
}
