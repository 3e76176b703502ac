package io.starling.mqtt.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PublishPaceTest {

  private static final long SECOND = 1_000_000_000;

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 100, 20_000})
  void noSecondExceedsTheRateAndLateTimersCostNoThroughput(int rate) {
    Random random = new Random(rate);
    long now = Long.MAX_VALUE - 62 * SECOND; // The clock overflows on the way.
    PublishPace pace = new PublishPace(rate, now);
    now += 60 * SECOND; // Idle time is not saved up.
    long[] times = new long[10 * rate + 1];
    for (int i = 0; i < times.length; i++) {
      now += pace.delay(now) == 0 ? 0 : pace.delay(now) + random.nextLong(SECOND / 100);
      pace.sent(now);
      times[i] = now;
    }

    for (int i = rate; i < times.length; i++) {
      assertThat(times[i] - times[i - rate]).isGreaterThan(SECOND);
    }
    assertThat(now - times[0]).isLessThan(11 * SECOND);
  }
}
