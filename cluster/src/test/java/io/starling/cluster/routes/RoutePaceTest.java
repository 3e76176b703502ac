package io.starling.cluster.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoutePaceTest {

  private static final Duration FAST = Duration.ofNanos(200_000);
  private static final Duration SLOW = Duration.ofMillis(30);

  /** The clock wraps during each test. */
  private long now = Long.MAX_VALUE - 1_000_000;

  private final RoutePace pace = new RoutePace(16, now);

  /** Sends batches as fast as the pace allows, and returns the pauses. */
  private List<Duration> send(int batches, Duration cost, int links) {
    return Stream.generate(
            () -> {
              pace.changed(now);
              long pause = pace.sent(links, now + cost.toNanos());
              now += cost.toNanos() + pause;
              return Duration.ofNanos(pause);
            })
        .limit(batches)
        .toList();
  }

  @Test
  void aBurstAfterAQuietPeriodDoesNotWait() {
    send(100, SLOW, 15);
    now += Duration.ofSeconds(1).toNanos();

    assertThat(send(40, FAST, 15)).containsOnly(Duration.ZERO);
  }

  @Test
  void aSteadyStreamTakesAFiftiethOfTheTime() {
    assertThat(send(100, FAST, 15).getLast()).isEqualTo(FAST.multipliedBy(49));
  }

  @Test
  void aPauseDoesNotCountAsTheCostOfTheChangesThatWaitForIt() {
    Duration pause = send(100, FAST, 15).getLast();

    pace.changed(now - pause.toNanos());

    assertThat(pace.sent(15, now + FAST.toNanos())).isEqualTo(pause.toNanos());
  }

  @Test
  void aBusyMachineSendsFiveBatchesPerSecond() {
    assertThat(send(10, SLOW, 15).getLast().plus(SLOW)).isEqualTo(Duration.ofMillis(200));
  }

  @Test
  void aStallDoesNotDelayTheNextBatch() {
    assertThat(send(3, Duration.ofSeconds(5), 15)).containsOnly(Duration.ZERO);
  }

  @Test
  void threeNodesNeverWaitForMoreThanFourMilliseconds() {
    assertThat(send(1_000, FAST, 2)).allMatch(pause -> pause.toMillis() < 4);
  }

  @Test
  void forwardedBatchesWaitOneMillisecondPerLink() {
    assertThat(send(2, Duration.ZERO, 40)).containsOnly(Duration.ofMillis(40));
    assertThat(send(2, Duration.ZERO, 500)).containsOnly(Duration.ofMillis(200));
  }
}
