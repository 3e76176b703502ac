package io.starling.kit.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.attempt.AttemptRules.Fate;
import io.starling.kit.attempt.AttemptRules.Ruling;
import io.starling.kit.attempt.Verdict.Cause;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulingsTest {

  private final Random random = new Random(1);

  /** E is an error, D a departure, C a crash alone, and c a crash among other jobs. */
  @ParameterizedTest
  @CsvSource({
    "3, EEE",
    "3, CCC",
    "3, ccC",
    "3, ccEEE",
    "3, EEcC",
    "3, cccccc",
    "3, ccEEcccc",
    "2, ccccEE",
    "1, cC",
    "1, DDE",
    "2, DDDCC",
    "2, DDDDDDDDDDDD"
  })
  void onlyTheLastOfTheseAttemptsEndsTheJob(int attempts, String endings) {
    AttemptRules rules = new AttemptRules(attempts, RetrySchedule.DEFAULT.backoff(), true, true);
    Map<Character, Cause> causes =
        Map.of('E', Cause.ERROR, 'D', Cause.DEPARTURE, 'C', Cause.CRASH, 'c', Cause.CRASH);
    Tally tally = Tally.NONE;

    for (int i = 1; i <= endings.length(); i++) {
      char ending = endings.charAt(i - 1);
      Ruling ruling = rules.judge(tally, Verdict.of(causes.get(ending)), ending != 'c', random);
      tally = ruling.tally();

      assertThat(ruling.fate()).isEqualTo(i == endings.length() ? Fate.EXHAUSTED : Fate.RETRIED);
      assertThat(tally.attempts()).isEqualTo(i);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "app.error, false, REJECTED",
    "app.error, true, RETRIED",
    "wamp.error.timeout, false, REJECTED",
    "wamp.error.unavailable, false, RETRIED",
    "starling.error.retry, false, RETRIED",
    "starling.error.reject, true, REJECTED"
  })
  void onlyTransientErrorsAreAlwaysRetried(String error, boolean retriesErrors, Fate fate) {
    AttemptRules rules = new AttemptRules(5, RetrySchedule.DEFAULT.backoff(), retriesErrors, true);
    Verdict verdict = Verdict.of(Failure.of(Uri.of(error), "failed"));

    assertThat(rules.judge(Tally.NONE, verdict, false, random).fate()).isEqualTo(fate);
  }

  @ParameterizedTest
  @CsvSource({
    "starling.error.rate_limited, 1s, 20000, 20000",
    "starling.error.retry, 1s, 20000, 20000",
    "starling.error.retry, 1h, 3240000, 3600000"
  })
  void aRetryWaitsForTheLongerOfTheScheduleAndRetryAfter(
      String error, String backoff, long least, long most) {
    AttemptRules rules = new AttemptRules(5, RetrySchedule.parse(backoff).backoff(), true, true);
    Failure failure = new Failure(Uri.of(error), List.of(), Map.of("retry_after_ms", 20_000L));

    assertThat(rules.judge(Tally.NONE, Verdict.of(failure), false, random).pauseMillis())
        .isBetween(least, most);
  }

  @Test
  void afterIsSecondsOrADurationAndAnythingElseFollowsTheSchedule() {
    assertThat(List.<Object>of(90L, "2m", "1.5", 0L, -1L, "soon", 1e300))
        .map(after -> new Failure(Verdict.RETRY, List.of(Map.of("after", after)), Map.of()))
        .map(failure -> Verdict.of(failure).afterMillis())
        .containsExactly(90_000L, 120_000L, 1_500L, 100L, 0L, 0L, 2_592_000_000L);
  }
}
