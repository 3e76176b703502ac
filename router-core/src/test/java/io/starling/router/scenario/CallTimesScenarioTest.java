package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallTimes;
import io.starling.router.port.CallTimes.Outcome;
import io.starling.router.port.CallTimes.Part;
import io.starling.router.simulation.SimulatedLoop;
import io.starling.router.simulation.SimulatedRouter;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** How long calls take, and whose time that is. */
class CallTimesScenarioTest extends ScenarioTest {

  private static final String OPEN_CALL =
      """
      A joins
      B joins
      A -> [64, 1, {}, 'com.proc']
      A <- [65, 1, $reg]
      B -> [48, 1, {}, 'com.proc']
      A <- [68, 1, $reg, {}]
      """;

  @Test
  void theTimeUntilTheAnswerIsTheCallees() {
    play(OPEN_CALL);
    play(
        """
        after 30 ms
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        """);

    assertThat(millis(Outcome.RESULT, Part.CALLEE)).isEqualTo(30);
    assertThat(millis(Outcome.RESULT, Part.ROUTER)).isZero();
    assertThat(calls(Outcome.RESULT)).isEqualTo(1);
    assertThat(calls(Outcome.ERROR)).isZero();
  }

  @PerNode("a node knows the rounds of its own loops")
  void theTimeUntilTheInvocationIsWrittenIsTheRouters() {
    play(OPEN_CALL);
    play("after 20 ms");
    forEachLoop(loop -> loop.written(scenario().cluster().now()));
    play(
        """
        after 30 ms
        A -> [8, 68, 1, {}, 'com.failure']
        B <- [8, 48, 1, {}, 'com.failure']
        """);

    assertThat(millis(Outcome.ERROR, Part.CALLEE)).isEqualTo(30);
    assertThat(millis(Outcome.ERROR, Part.ROUTER)).isEqualTo(20);
  }

  @PerNode("a node knows the rounds of its own loops")
  void theTimeUntilALateCalleeIsAskedIsNotTheCallees() {
    play(
        """
        A joins
        B joins
        C joins
        A -> [64, 1, {'invoke': 'first'}, 'com.proc']
        A <- [65, 1, $reg]
        C -> [64, 1, {'invoke': 'first'}, 'com.proc']
        C <- [65, 1, $reg]
        B -> [48, 1, {'x_idempotent': true}, 'com.proc']
        A <- [68, 1, $reg, {}]
        after 20 ms
        A -> [8, 68, 1, {}, 'wamp.error.unavailable']
        C <- [68, 1, $reg, {}]
        """);
    for (int round = 0; round < 1_000; round++) {
      forEachLoop(loop -> loop.written(scenario().cluster().now()));
    }
    play(
        """
        after 30 ms
        C -> [70, 1, {}]
        B <- [50, 1, {}]
        """);

    assertThat(millis(Outcome.RESULT, Part.CALLEE)).isEqualTo(30);
    assertThat(millis(Outcome.RESULT, Part.ROUTER)).isEqualTo(20);
  }

  @Test
  void aCallThatPassesItsTimeLimitIsTheCalleesFault() {
    play(
        """
        A joins
        B joins
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $reg]
        B -> [48, 1, {'timeout': 1000}, 'com.proc']
        A <- [68, 1, $reg, {...}]
        after 2000 ms
        B <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        A <- [69, 1, {'mode': 'killnowait'}]
        """);

    assertThat(millis(Outcome.ERROR, Part.CALLEE)).isGreaterThanOrEqualTo(1000);
    assertThat(millis(Outcome.ERROR, Part.ROUTER)).isZero();
  }

  @Test
  void errorsAreCountedByTheirUriUnlessACalleeHasMadeItUp() {
    play(OPEN_CALL);
    play(
        """
        A -> [8, 68, 1, {}, 'com.failure']
        B <- [8, 48, 1, {}, 'com.failure']
        B -> [48, 2, {}, 'com.proc']
        A <- [68, 2, $reg, {}]
        A -> [8, 68, 2, {}, 'wamp.error.failure']
        B <- [8, 48, 2, {}, 'wamp.error.failure']
        B -> [48, 3, {}, 'com.unknown']
        B <- [8, 48, 3, {}, 'wamp.error.no_such_procedure', ...]
        """);

    assertThat(errors("wamp.error.no_such_procedure")).isEqualTo(1);
    assertThat(errors("others")).isEqualTo(2);
  }

  private long calls(Outcome outcome) {
    long[] numbers = numbers(outcome, Part.CALLEE);
    long calls = 0;
    for (int i = 0; i < CallTimes.NUMBERS - 1; i++) {
      calls += numbers[i];
    }
    return calls;
  }

  private long millis(Outcome outcome, Part part) {
    return Duration.ofNanos(numbers(outcome, part)[CallTimes.NUMBERS - 1]).toMillis();
  }

  private long[] numbers(Outcome outcome, Part part) {
    long[] sums = new long[CallTimes.NUMBERS];
    for (SimulatedRouter router : routers()) {
      router
          .router()
          .forEachCallTimes(
              (realm, loops) -> loops.forEach(times -> times.addTo(sums, outcome, part)));
    }
    return sums;
  }

  private long errors(String uri) {
    long[] sum = {0};
    forEachLoop(loop -> sum[0] += loop.loop().counters().callErrors(Uri.of(uri)));
    return sum[0];
  }

  private void forEachLoop(Consumer<SimulatedLoop> visitor) {
    routers().forEach(router -> router.loops().forEach(visitor));
  }

  private List<SimulatedRouter> routers() {
    List<SimulatedRouter> all = new ArrayList<>();
    for (int node = 0; node < scenario().cluster().nodes(); node++) {
      all.add(scenario().cluster().router(node));
    }
    return all;
  }
}
