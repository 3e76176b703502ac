package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.wire.ControlMessage.Heartbeat;
import org.junit.jupiter.api.Test;

class HeartbeatMonitorTest {

  private static final long MS = 1_000_000;

  private final HeartbeatMonitor heartbeatMonitor = new HeartbeatMonitor();

  /** The other node's clock is 5 s ahead, and a message takes 20 ms. */
  @Test
  void beatsTellTheRoundTripAndTheClock() {
    HeartbeatMonitor other = new HeartbeatMonitor();
    assertThat(heartbeatMonitor.next(100 * MS, 100, 3, false))
        .isEqualTo(new Heartbeat(100 * MS, 0, -1, 100, 3, false));
    other.take(heartbeatMonitor.next(100 * MS, 100, 3, false), 120 * MS, 5120);

    Heartbeat answer = other.next(620 * MS, 5620, 0, false);
    heartbeatMonitor.take(answer, 640 * MS, 640);

    assertThat(answer.heldNanos()).isEqualTo(500 * MS);
    assertThat(heartbeatMonitor.roundTripNanos()).isEqualTo(40 * MS);
    assertThat(heartbeatMonitor.clockOffsetMillis()).isEqualTo(5000);
    assertThat(heartbeatMonitor.clockWarning()).isNull();
  }

  @Test
  void theShortestRoundTripIsReportedAfterTenMeasurements() {
    Heartbeat answer = new Heartbeat(1, 0, 0, 0, 0, false);
    for (long millis : new long[] {900, 300, 95, 80, 84, 200, 81, 90, 88}) {
      heartbeatMonitor.take(answer, millis * MS, 0);
    }
    assertThat(heartbeatMonitor.minRoundTripNanos()).isZero();

    heartbeatMonitor.take(answer, 400 * MS, 0);

    assertThat(heartbeatMonitor.minRoundTripNanos()).isEqualTo(80 * MS);
  }

  @Test
  void aClockThatIsFarOffIsSaidInTheSameWordsUntilItIsRight() {
    heartbeatMonitor.take(new Heartbeat(1, 0, 0, 74_400, 0, false), 0, 0);
    String warning = heartbeatMonitor.clockWarning();
    assertThat(warning)
        .isEqualTo(
            " is 74 s ahead; synchronize the clocks, because timestamps decide which of two"
                + " concurrent changes wins");

    heartbeatMonitor.take(new Heartbeat(1, 0, 0, 75_000, 0, false), 0, 0);
    assertThat(heartbeatMonitor.clockWarning()).isEqualTo(warning);

    heartbeatMonitor.take(new Heartbeat(1, 0, 0, 0, 0, false), 0, 0);
    assertThat(heartbeatMonitor.clockWarning()).isNull();

    heartbeatMonitor.take(new Heartbeat(1, 0, 0, 0, 0, false), 0, 61_000);
    assertThat(heartbeatMonitor.clockWarning()).startsWith(" is 61 s behind;");
  }

  /** The forwarded heartbeats take 300 ms to come back, and none to get there. */
  @Test
  void aForwardedBeatCorrectsOnlyAnOffsetThatItDisproves() {
    heartbeatMonitor.take(new Heartbeat(1, 0, 0, 5_000, 0, false), 0, 0);

    heartbeatMonitor.takeForwarded(new Heartbeat(2, 0, 0, 5_000, 0, true), 300 * MS, 300);
    assertThat(heartbeatMonitor.clockOffsetMillis()).isEqualTo(5_000);

    heartbeatMonitor.takeForwarded(new Heartbeat(3, 0, 0, -90_000, 0, true), 300 * MS, 300);
    assertThat(heartbeatMonitor.clockOffsetMillis()).isBetween(-90_300L, -90_000L);
    assertThat(heartbeatMonitor.clockWarning()).startsWith(" is 90 s behind;");
    assertThat(heartbeatMonitor.roundTripNanos()).isZero();
  }
}
