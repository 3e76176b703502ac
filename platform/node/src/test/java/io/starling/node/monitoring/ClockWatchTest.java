package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClockWatchTest {

  private long millis = 1_000_000;
  private long nanos = -77;
  private long told;
  private final ClockWatch watch =
      new ClockWatch(() -> millis, () -> nanos, (unixMillis, _) -> told = unixMillis);

  private void pass(int passed) {
    millis += passed;
    nanos += TimeUnit.MILLISECONDS.toNanos(passed);
  }

  @Test
  void clocksThatGoOnTogetherAreLeftAlone() {
    for (int i = 0; i < 100; i++) {
      pass(1_000);
      millis += i % 2 == 0 ? 1 : -1;
      watch.look();
    }
    assertThat(watch.jumps()).isZero();
    assertThat(told).isEqualTo(1_000_000);
  }

  @Test
  void aClockThatWasSetIsFollowedForwardsAndBack() {
    pass(1_000);
    millis += TimeUnit.DAYS.toMillis(1);
    watch.look();
    assertThat(told).isEqualTo(millis);
    pass(1_000);
    watch.look();
    millis -= TimeUnit.DAYS.toMillis(2);
    watch.look();
    assertThat(told).isEqualTo(millis);
    assertThat(watch.jumps()).isEqualTo(2);
  }
}
