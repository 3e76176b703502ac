package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** One event matches so many patterns of a session that its copies exceed the session's queue. */
class OverlappingPatternsScenarioTest extends ScenarioTest {

  private static final int PATTERNS = 40;
  private static final String TOPIC = "t".repeat(PATTERNS);

  private void publishToPatterns(String options) {
    begin(SMALL.with(Limits.DEFAULT.quotas()));
    play("A joins\nB joins");
    for (int i = 1; i <= PATTERNS; i++) {
      play("A -> [32, %d, %s, '%s']".formatted(i, options, TOPIC.substring(0, i)));
    }
    scenario().actor("A").unexpected().clear();
    play("A stalls");
    play(
        "B -> [16, 1, {'retain': true, 'acknowledge': true}, '%s', ['%s']]"
            .formatted(TOPIC, "x".repeat(60)));
    play("B <- [17, 1, *]");
  }

  @Test
  void watchersGetTheirCopiesAsTheClientReads() {
    publishToPatterns("{'match': 'prefix', 'x_retained_state': true}");
    assertThat(scenario().client("A").isOver()).isFalse();

    play("A reads\nafter 500 ms");

    play("A <- [36, *, *, {'retained': true, ...}, [*]]\n".repeat(PATTERNS));
  }

  @Test
  void noCopyIsMadeBeyondTheHardLimit() {
    publishToPatterns("{'match': 'prefix'}");

    Deque<String> received = scenario().actor("A").unexpected();
    assertThat(received).hasSizeLessThan(PATTERNS / 3);
    received.removeIf(message -> message.startsWith("[36"));
    play("A <- [3, *, 'starling.error.limit_exceeded', ...]\nA <- closed SLOW_RECEIVER");
  }
}
