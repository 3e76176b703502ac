package io.starling.mqtt.persistent.replica;

/** Issues stamps that follow the time of day, and exceed all stamps seen from other nodes. */
public final class LogicalClock {

  private static final int ORIGIN_BITS = 16;
  private static final int COUNTER_BITS = 4;

  private final Environment environment;
  private long last;

  LogicalClock(Environment environment) {
    this.environment = environment;
  }

  /** Returns a stamp that is at least as high as all earlier ones. */
  public long current() {
    last = Math.max(last, environment.latestMillis() << (ORIGIN_BITS + COUNTER_BITS));
    return last;
  }

  /** Returns a stamp that is higher than all earlier ones. Its low bits break ties. */
  public long next() {
    long tieBreaker = environment.origin() & ((1 << ORIGIN_BITS) - 1);
    last = ((current() >> ORIGIN_BITS) + 1) << ORIGIN_BITS | tieBreaker;
    return last;
  }

  /** Returns the time of day at which a stamp was issued, or a later one. */
  public static long millisOf(long stamp) {
    return stamp >> (ORIGIN_BITS + COUNTER_BITS);
  }

  /** Makes later stamps exceed a stamp. */
  public void observe(long stamp) {
    last = Math.max(last, stamp);
  }
}
