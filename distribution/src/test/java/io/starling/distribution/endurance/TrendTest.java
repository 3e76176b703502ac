package io.starling.distribution.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.distribution.endurance.Readings.Point;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrendTest {

  private static final int WARM_UP = 18;
  private static final int ROUNDS = 54;

  @Test
  void aLeakShowsUnderAFileThatIsCompacted() {
    assertThat(growthOf(round -> 1_000L * (round % 6) + 2L * round)).isEqualTo(2);
  }

  @Test
  void aCacheThatFillsDuringTheWarmUpIsNoGrowth() {
    assertThat(growthOf(round -> Math.min(round, WARM_UP))).isZero();
  }

  @Test
  void aSingleStepIsNoGrowth() {
    assertThat(growthOf(round -> round < 30 ? 10 : 500)).isZero();
  }

  private static double growthOf(IntToLongFunction value) {
    return Trend.of(
            IntStream.rangeClosed(1, ROUNDS)
                .mapToObj(round -> new Point(round, value.applyAsLong(round)))
                .toList(),
            WARM_UP,
            ROUNDS)
        .growthPerRound();
  }
}
