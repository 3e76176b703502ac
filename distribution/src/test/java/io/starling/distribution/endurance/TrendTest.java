package io.starling.distribution.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.distribution.endurance.Readings.Point;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrendTest {

  private static final int WARM_UP = 18;
  private static final int ROUNDS = 54;
  private static final double NOISE = Quantity.Kind.OBJECTS.noise;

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

  @Test
  void aCountThatFluctuatesIsNoLeak() {
    long[] measured = {81, 90, 87, 75, 84, 86, 79, 78, 81, 85, 82, 87};
    Trend trend = trendOf(round -> measured[Math.max(0, round - WARM_UP - 1) / 3]);

    assertThat(trend.growthPerRound()).isGreaterThan(NOISE);
    assertThat(trend.exceeds(NOISE)).isFalse();
  }

  @Test
  void aLeakInEverySixthRoundShows() {
    assertThat(trendOf(round -> 3 + round / 6).exceeds(NOISE)).isTrue();
  }

  @Test
  void aLeakInEveryRoundShowsUnderAnyFluctuation() {
    assertThat(trendOf(round -> 1_000L * (round % 6) + round).exceeds(NOISE)).isTrue();
  }

  private static double growthOf(IntToLongFunction value) {
    return trendOf(value).growthPerRound();
  }

  private static Trend trendOf(IntToLongFunction value) {
    return Trend.of(
        IntStream.rangeClosed(1, ROUNDS)
            .mapToObj(round -> new Point(round, value.applyAsLong(round)))
            .toList(),
        WARM_UP,
        ROUNDS);
  }
}
