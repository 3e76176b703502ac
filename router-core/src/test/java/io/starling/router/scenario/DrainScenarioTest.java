package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A callee or an administrator drains a session. */
class DrainScenarioTest extends ScenarioTest {

  private static final String OPEN_CALL =
      """
      A joins
      B joins
      A -> [64, 1, {'invoke': 'first'}, 'com.proc']
      A <- [65, 1, $reg]
      B -> [48, 1, {}, 'com.proc']
      A <- [68, 1, $reg, {}]
      """;

  @Test
  void otherCalleeTakesNewCallsWhileTheOpenOneFinishes() {
    play(
        OPEN_CALL
            + """
            C joins
            C -> [64, 1, {'invoke': 'first'}, 'com.proc']
            C <- [65, 1, $reg]
            A -> [48, 2, {}, 'starling.session.drain_self']
            B -> [48, 2, {}, 'com.proc']
            C <- [68, 1, $reg, {}]
            C -> [70, 1, {}]
            B <- [50, 2, {}]
            after 1000 ms
            A <- nothing
            A -> [70, 1, {}, ['done']]
            B <- [50, 1, {}, ['done']]
            after 20 ms
            A <- [50, 2, {}]
            """);
  }

  @Test
  void drainedSessionCanUnregisterAndCallButNotRegister() {
    play(
        """
        A joins
        B joins
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $reg]
        A -> [48, 2, {}, 'starling.session.drain_self']
        A <- [50, 2, {}]
        A -> [64, 3, {}, 'com.other']
        A <- [8, 64, 3, {}, 'wamp.error.unavailable', ['the session is draining, so it cannot register procedures']]
        B -> [64, 1, {}, 'com.proc']
        B <- [65, 1, $next]
        A -> [66, 4, $reg]
        A <- [67, 4]
        A -> [48, 5, {}, 'com.proc']
        B <- [68, 1, $next, {}]
        B -> [70, 1, {}]
        A <- [50, 5, {}]
        """);
  }

  @Test
  void drainContinuesAfterItsCallTimesOut() {
    play(
        OPEN_CALL
            + """
            A -> [48, 2, {'timeout': 100}, 'starling.session.drain_self']
            after 200 ms
            A <- [8, 48, 2, {}, 'wamp.error.timeout', *]
            B -> [48, 2, {}, 'com.proc']
            B <- [8, 48, 2, {}, 'wamp.error.no_such_procedure', *, {'dispatched': 'no'}]
            A -> [70, 1, {}]
            B <- [50, 1, {}]
            A -> [48, 3, {}, 'starling.session.drain_self']
            A <- [50, 3, {}]
            """);
  }

  @Test
  void sessionCanEndWhileItDrains() {
    play(
        OPEN_CALL
            + """
            A -> [48, 2, {}, 'starling.session.drain_self']
            A is lost
            B <- [8, 48, 1, {}, 'wamp.error.canceled', *, {'dispatched': 'unknown', 'orderly': true}]
            after 100 ms
            """);
  }

  @Test
  void administratorDrainsASessionOfAnyNodeAndSeesTheProgress() {
    play(
        """
        B joins
        A joins
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $reg]
        B -> [48, 1, {}, 'com.proc']
        A <- [68, 1, $reg, {}]
        """);
    long callee = scenario().variable("A");

    assertThat(progress(drain(callee))).isEqualTo(Map.of("drained", false, "open_invocations", 1L));
    play(
        """
        B -> [48, 2, {}, 'com.proc']
        B <- [8, 48, 2, {}, 'wamp.error.no_such_procedure', *, {'dispatched': 'no'}]
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        """);
    assertThat(progress(drain(callee))).isEqualTo(Map.of("drained", true, "open_invocations", 0L));
  }

  @Test
  void sessionOfAnotherRealmIsNotFound() {
    play(
        """
        B joins
        A joins lenient
        """);

    assertThat(drain(scenario().variable("A")))
        .isInstanceOfSatisfying(
            CallOutcome.Failure.class,
            failure -> assertThat(failure.error()).isEqualTo(WampUris.NO_SUCH_SESSION));
  }

  @Test
  void clientCannotDrainAnotherSession() {
    play(
        """
        A joins
        B joins
        B -> [48, 1, {}, 'starling.nodes.drain', [$A]]
        B <- [8, 48, 1, {}, 'wamp.error.no_such_procedure', *, *]
        B -> [48, 2, {}, 'starling.session.drain_self', [$A]]
        B <- [8, 48, 2, {}, 'wamp.error.invalid_argument', *]
        """);
  }

  private CallOutcome drain(long session) {
    List<CallOutcome> outcomes = new ArrayList<>();
    scenario()
        .cluster()
        .router(0)
        .router()
        .client()
        .call(
            Uri.of("realm1"),
            Uri.of("starling.nodes.drain"),
            Payload.of(session),
            Duration.ofSeconds(10),
            outcomes::add);
    scenario().cluster().run();
    return outcomes.getFirst();
  }

  private static Object progress(CallOutcome outcome) {
    return ((Map<?, ?>) outcome.args().getFirst()).get("x_drain");
  }

  @Test
  void clientThatHasMovedLeavesNoTestament() {
    play(
        """
        A joins
        B joins
        B -> [32, 1, {}, 'com.gone']
        B <- [33, 1, $sub]
        A -> [48, 1, {}, 'wamp.session.add_testament', ['com.gone', [], {}]]
        A <- [50, 1, {}]
        A -> [48, 2, {}, 'starling.session.drain_self', [], {'moved': true}]
        A <- [50, 2, {}]
        A is lost
        B <- nothing
        """);
  }
}
