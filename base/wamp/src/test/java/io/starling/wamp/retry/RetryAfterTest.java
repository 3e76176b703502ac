package io.starling.wamp.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      delimiter = '|',
      value = {
        "-|0",
        "7|7",
        "2.0|2",
        "0.25|0.25",
        "' 120 '|120",
        "999999999|3600",
        "99999999999999999999|0",
        "soon|0",
        "-5|0",
        "Thu, 24 Dec 2026 12:00:30 GMT|30",
        "Thu, 24 Dec 2026 11:00:00 GMT|0",
        "Fri, 25 Dec 2026 12:00:00 GMT|3600"
      })
  void secondsAndDatesAreParsedAndBounded(String header, double seconds) {
    assertThat(RetryAfter.parse(header, Instant.parse("2026-12-24T12:00:00Z")))
        .isEqualTo(Duration.ofMillis((long) (seconds * 1000)));
  }
}
