package io.starling.cluster.link;

import io.starling.cluster.wire.ControlMessage.Heartbeat;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures the round-trip time and the clock offset of another node from heartbeats. Times are
 * nanoseconds of an arbitrary origin.
 */
final class HeartbeatMonitor {

  /** A larger offset lets the wrong one of two concurrent changes win. */
  private static final long CLOCK_OFF_MILLIS = TimeUnit.SECONDS.toMillis(60);

  /** The first measurements include the delays of a node that is still starting. */
  private static final int SAMPLES_MIN = 10;

  private long lastSent;
  private long lastCame;
  private boolean came;
  private long roundTrip;
  private long minRoundTrip = Long.MAX_VALUE;
  private long samples;
  private long clockOffset;

  /** Unchanged while the clock is off, so that it is logged only once. */
  private @Nullable String clockWarning;

  /** Returns the next heartbeat to send. */
  Heartbeat next(long now, long clockMillis, long sessions, boolean isReply) {
    return new Heartbeat(now, lastSent, came ? now - lastCame : -1, clockMillis, sessions, isReply);
  }

  /** Handles a heartbeat that came directly. */
  void take(Heartbeat heartbeat, long now, long clockMillis) {
    remember(heartbeat, now);
    if (heartbeat.heldNanos() >= 0) {
      roundTrip = roundTripOf(heartbeat, now);
      minRoundTrip = Math.min(minRoundTrip, Math.max(roundTrip, 1));
      samples++;
      clockOffset =
          heartbeat.clockMillis() - clockMillis + TimeUnit.NANOSECONDS.toMillis(roundTrip / 2);
      lookAtClock();
    }
  }

  /**
   * A heartbeat came through other nodes. They delay it by an unknown part of the round trip, so it
   * only bounds the offset. It replaces the last direct measurement if that is out of the bounds.
   */
  void takeForwarded(Heartbeat heartbeat, long now, long clockMillis) {
    remember(heartbeat, now);
    if (heartbeat.heldNanos() >= 0) {
      long lowest = heartbeat.clockMillis() - clockMillis;
      long range = TimeUnit.NANOSECONDS.toMillis(roundTripOf(heartbeat, now));
      if (clockOffset < lowest || clockOffset > lowest + range) {
        clockOffset = lowest + range / 2;
        lookAtClock();
      }
    }
  }

  private void remember(Heartbeat heartbeat, long now) {
    lastSent = heartbeat.sentNanos();
    lastCame = now;
    came = true;
  }

  private static long roundTripOf(Heartbeat heartbeat, long now) {
    return Math.max(0, now - heartbeat.answeredNanos() - heartbeat.heldNanos());
  }

  private void lookAtClock() {
    long off = Math.abs(clockOffset);
    if (off <= CLOCK_OFF_MILLIS) {
      clockWarning = null;
    } else if (clockWarning == null) {
      clockWarning =
          String.format(
              Locale.ROOT,
              " is %d s %s; synchronize the clocks, because timestamps decide which of two"
                  + " concurrent changes wins",
              TimeUnit.MILLISECONDS.toSeconds(off),
              clockOffset > 0 ? "ahead" : "behind");
    }
  }

  /** Returns the warning text that follows "the clock of NAME", or null. */
  @Nullable String clockWarning() {
    return clockWarning;
  }

  /** Returns the latest round-trip time; 0 if unknown. */
  long roundTripNanos() {
    return roundTrip;
  }

  /** Returns the shortest round trip so far, in nanoseconds; 0 until enough are measured. */
  long minRoundTripNanos() {
    return samples < SAMPLES_MIN ? 0 : minRoundTrip;
  }

  /** Returns how far the other node's clock is ahead. */
  long clockOffsetMillis() {
    return clockOffset;
  }
}
