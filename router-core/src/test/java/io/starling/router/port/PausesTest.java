package io.starling.router.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PausesTest {

  private static final Duration NONE = Duration.ZERO;

  private final Pauses pauses =
      new Pauses(Duration.ofMillis(100), Duration.ofSeconds(1), new Random(7));

  private long next(Duration calm) {
    return pauses.next(calm).toMillis();
  }

  @Test
  void theyGrowAndNoTwoNodesHaveTheSame() {
    for (long whole : new long[] {100, 200, 400, 800, 1_000, 1_000}) {
      assertThat(next(NONE)).isBetween(whole / 2, whole);
    }
    assertThat(LongStream.range(0, 10).map(_ -> next(NONE)).distinct().count()).isGreaterThan(5);
  }

  @Test
  void afterALongerCalmTheyBeginAnew() {
    for (int i = 0; i < 4; i++) {
      next(NONE);
    }
    assertThat(next(Duration.ofMillis(700))).isBetween(500L, 1_000L);
    assertThat(next(Duration.ofMillis(1_000))).isBetween(50L, 100L);
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      delimiter = '|',
      value = {
        "-|0",
        "7|7",
        "' 120 '|120",
        "999999999|3600",
        "99999999999999999999|0",
        "soon|0",
        "-5|0",
        "Thu, 24 Dec 2026 12:00:30 GMT|30",
        "Thu, 24 Dec 2026 11:00:00 GMT|0",
        "Fri, 25 Dec 2026 12:00:00 GMT|3600"
      })
  void aServerMaySayHowLong(String header, long seconds) {
    assertThat(Pauses.wished(header, Instant.parse("2026-12-24T12:00:00Z")))
        .isEqualTo(Duration.ofSeconds(seconds));
  }

  @Test
  void thePauseAfterCountedFailuresDoublesUpToTheMaximum() {
    Pauses counted = new Pauses(Duration.ofSeconds(2), Duration.ofMinutes(1), new Random(1));

    assertThat(counted.after(1).toMillis()).isBetween(1_000L, 2_000L);
    assertThat(counted.after(3).toMillis()).isBetween(4_000L, 8_000L);
    for (int failures = 6; failures < 200; failures++) {
      assertThat(counted.after(failures).toMillis()).isBetween(30_000L, 60_000L);
    }
  }
}
