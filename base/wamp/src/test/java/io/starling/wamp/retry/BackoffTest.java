package io.starling.wamp.retry;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

  private final Random random = new Random(7);
  private final Backoff.Retries retries =
      Backoff.doubling(ofMillis(100), ofSeconds(1)).start(random);

  @Test
  void delaysDoubleUpToTheMaximumAndVary() {
    for (long nominal : new long[] {100, 200, 400, 800, 1_000, 1_000}) {
      assertThat(retries.next().toMillis()).isBetween(nominal / 2, nominal);
    }
    assertThat(Stream.generate(retries::next).limit(10).distinct()).hasSize(10);
  }

  @Test
  void theScheduleRestartsOnlyAfterSuccessThatOutlastsTheLastDelay() {
    for (int i = 0; i < 4; i++) {
      retries.next();
    }
    assertThat(retries.next(ofMillis(700)).toMillis()).isBetween(500L, 1_000L);
    assertThat(retries.next(ofSeconds(1)).toMillis()).isBetween(50L, 100L);
  }

  @Test
  void aFactorAppliesWithoutOverflow() {
    Backoff backoff = new Backoff.Exponential(ofSeconds(2), 1.5, Duration.ofDays(3));

    assertThat(backoff.nominal(3)).isEqualTo(ofMillis(4_500));
    assertThat(backoff.nominal(Integer.MAX_VALUE)).isEqualTo(Duration.ofDays(3));
  }

  @Test
  void aListRepeatsItsLastDelay() {
    Backoff backoff = new Backoff.Listed(List.of(ofSeconds(1), ofMinutes(1), ofHours(1)));

    assertThat(backoff.delay(1, random)).isBetween(ofMillis(900), ofSeconds(1));
    assertThat(backoff.delay(2, random)).isBetween(ofSeconds(54), ofMinutes(1));
    assertThat(backoff.delay(99, random)).isBetween(ofMinutes(54), ofHours(1));
  }

  @Test
  void schedulesThatCannotBackOffAreRefused() {
    assertThatIllegalArgumentException().isThrownBy(() -> new Backoff.Listed(List.of()));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Backoff.Listed(List.of(Duration.ZERO)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Backoff.Exponential(ofSeconds(1), Double.NaN, ofSeconds(2)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Backoff.doubling(ofSeconds(2), ofSeconds(1)));
  }
}
