package io.starling.simulator;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;

/** Replaces the clocks with the virtual time of the running process. */
public final class Clocks {

  private static final InstantSource WALL_CLOCK = Clocks::now;

  private Clocks() {}

  @Replaces(System.class)
  public static long nanoTime() {
    return Simulation.current().now();
  }

  @Replaces(System.class)
  public static long currentTimeMillis() {
    return now().toEpochMilli();
  }

  @Replaces(Instant.class)
  public static Instant now() {
    return Simulation.current().process().wallClock();
  }

  @Replaces(InstantSource.class)
  public static InstantSource system() {
    return WALL_CLOCK;
  }

  @Replaces(Clock.class)
  public static Clock systemUTC() {
    return WALL_CLOCK.withZone(ZoneOffset.UTC);
  }
}
