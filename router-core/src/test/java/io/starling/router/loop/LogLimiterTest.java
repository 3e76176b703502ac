package io.starling.router.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogLimiterTest {

  @ParameterizedTest
  @ValueSource(longs = {0, -1_500_000_000, Long.MAX_VALUE - 1_500_000_000})
  void eachPeriodHasItsLinesAndTheOthersAreCounted(long origin) {
    LogLimiter limiter = new LogLimiter(5, Duration.ofSeconds(1));

    LongStream admitted =
        LongStream.range(0, 2_003).filter(millis -> limiter.admits(origin + millis * 1_000_000));

    assertThat(admitted.toArray())
        .containsExactly(0, 1, 2, 3, 4, 1_000, 1_001, 1_002, 1_003, 1_004, 2_000, 2_001, 2_002);
    assertThat(limiter.takeOmitted()).isEqualTo(1_990);
    assertThat(limiter.takeOmitted()).isZero();
  }
}
