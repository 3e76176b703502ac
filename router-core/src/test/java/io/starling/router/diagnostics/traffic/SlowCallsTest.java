package io.starling.router.diagnostics.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SlowCallsTest {
  private final SlowCalls slowCalls = new SlowCalls();

  @Test
  void noCallIsSlowUnlessSomebodyWantsToKnow() {
    assertThat(slowCalls.isSlow(Long.MAX_VALUE - 1)).isFalse();

    slowCalls.setLeast(Duration.ofMillis(1));
    assertThat(slowCalls.isSlow(999_999)).isFalse();
    assertThat(slowCalls.isSlow(1_000_000)).isTrue();

    slowCalls.setLeast(Duration.ZERO);
    assertThat(slowCalls.isSlow(1_000_000)).isFalse();
  }

  @Test
  void thereAreAFewLinesASecond() {
    long lines = LongStream.range(0, 3_000).filter(ms -> slowCalls.hasRoom(ms * 1_000_000)).count();

    assertThat(lines).isEqualTo(3 * SlowCalls.LINES_PER_SECOND);
  }

  @Test
  void loopsInDifferentSecondsShareTheLines() {
    long second = 1_000_000_000;

    long lines =
        LongStream.range(0, 1_000).filter(i -> slowCalls.hasRoom((7 + i % 2) * second)).count();

    assertThat(lines).isLessThanOrEqualTo(2 * SlowCalls.LINES_PER_SECOND);
  }
}
