package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.DisconnectMode;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.simulation.SimulatedLoop;
import org.junit.jupiter.api.Test;

/** How the router ends sessions, and answers their open calls first. */
class ShutdownScenarioTest extends ScenarioTest {

  @Test
  void clientWithoutSessionIsRefusedAtShutdown() {
    play("A connects");
    sayGoodbye("A");
    play(
        """
        A <- [3, {'message': 'maintenance'}, 'wamp.close.system_shutdown']
        A <- closed SHUTDOWN
        """);
  }

  @Test
  void sessionsWithACallInFlightHearTheGoodbyeWhenItHasEnded() {
    play(
        """
        A joins
        B joins
        C joins
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $reg]
        B -> [48, 1, {}, 'com.proc']
        A <- [68, 1, $reg, {}]
        after 300 ms
        """);
    assertThat(sayGoodbyeToIdle(9)).isEqualTo(2);
    play(
        """
        C <- [6, {}, 'wamp.close.system_shutdown']
        A <- nothing
        B <- nothing
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        after 300 ms
        """);
    assertThat(sayGoodbyeToIdle(9)).isZero();
    play(
        """
        A <- [6, {}, 'wamp.close.system_shutdown']
        B <- [6, {}, 'wamp.close.system_shutdown']
        """);
  }

  @Test
  void goodbyeToTheIdleIsSaidToSoManyOnly() {
    play(
        """
        A joins
        A -> [32, 1, {}, 'com.topic']
        A <- [33, 1, $sub]
        after 300 ms
        """);
    assertThat(sayGoodbyeToIdle(0)).isEqualTo(1);
    play("A <- nothing");
  }

  private int sayGoodbyeToIdle(int most) {
    return partFromIdle(most, DisconnectMode.GOODBYE);
  }

  private int partFromIdle(int most, DisconnectMode disconnectMode) {
    int left = 0;
    for (SimulatedLoop loop : scenario().cluster().loops()) {
      left += loop.loop().partFromIdle(most, disconnectMode, scenario().cluster().now());
    }
    return left;
  }

  @Test
  void everybodyHearsTheRoutersGoodbye() {
    play(
        """
        A joins
        B joins
        """);
    partFromAll(DisconnectMode.GOODBYE);
    play(
        """
        A <- [6, {}, 'wamp.close.system_shutdown']
        B <- [6, {}, 'wamp.close.system_shutdown']
        """);
  }

  private void partFromAll(DisconnectMode disconnectMode) {
    for (SimulatedLoop loop : scenario().cluster().loops()) {
      loop.loop().partFromAll(disconnectMode, scenario().cluster().now());
    }
  }

  @Test
  void callsAreAnsweredBeforeTheRoutersGoodbye() {
    callInFlight("realm1");
    partFromAll(DisconnectMode.GOODBYE);
    play(
        """
        B <- [8, 48, 1, {}, 'wamp.error.canceled', *, {'dispatched': 'unknown'}]
        B <- [6, {}, 'wamp.close.system_shutdown']
        A <- [6, {}, 'wamp.close.system_shutdown']
        """);
  }

  @Test
  void callsAreAnsweredBeforeTheRouterHangsUp() {
    callInFlight("lenient");
    partFromAll(DisconnectMode.HANG_UP);
    play(
        """
        B <- [8, 48, 1, {}, 'wamp.error.canceled', *, {'dispatched': 'unknown'}]
        after 300 ms
        B <- closed HANG_UP
        A <- closed HANG_UP
        """);
  }

  @Test
  void lateRequestsAreAnsweredBeforeTheRouterHangsUp() {
    callInFlight("lenient");
    partFromAll(DisconnectMode.HANG_UP);
    play(
        """
        B <- [8, 48, 1, {}, 'wamp.error.canceled', *, {'dispatched': 'unknown'}]
        B -> [48, 2, {}, 'com.proc']
        B <- [8, 48, 2, {}, 'wamp.error.unavailable', ['the router is stopping'], {'dispatched': 'no'}]
        B -> [16, 3, {}, 'com.topic']
        B -> [32, 4, {}, 'com.topic']
        B <- [8, 32, 4, {}, 'wamp.error.unavailable', ['the router is stopping']]
        A -> [70, 1, {}]
        A -> [66, 2, $reg]
        A <- [8, 66, 2, {}, 'wamp.error.unavailable', ['the router is stopping']]
        A -> [6, {}, 'wamp.close.close_realm']
        A <- closed HANG_UP
        after 300 ms
        B <- closed HANG_UP
        """);
  }

  @Test
  void whoCallsAllTheTimeIsNotCutOff() {
    callInFlight("lenient");
    play(
        """
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        """);
    assertThat(partFromIdle(9, DisconnectMode.HANG_UP)).isEqualTo(2);
    play(
        """
        B -> [48, 2, {}, 'com.proc']
        A <- [68, 2, $reg, {}]
        A -> [70, 2, {}]
        B <- [50, 2, {}]
        """);
  }

  @Test
  void whoDoesNotRestIsRefusedNewCallsAndGetsTheAnswersToOpenOnes() {
    callInFlight("lenient");
    comeToRest();
    play(
        """
        B -> [48, 2, {}, 'com.proc']
        B <- [8, 48, 2, {}, 'wamp.error.unavailable', ['the router is stopping'], {'dispatched': 'no'}]
        A -> [64, 2, {}, 'com.other']
        A <- [8, 64, 2, {}, 'wamp.error.unavailable', ['the router is stopping']]
        B -> [16, 3, {'acknowledge': true}, 'com.topic']
        B <- [17, 3, *]
        after 300 ms
        """);
    assertThat(partFromIdle(9, DisconnectMode.HANG_UP)).isEqualTo(2);
    play(
        """
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        after 30 ms
        """);
    assertThat(partFromIdle(9, DisconnectMode.HANG_UP)).isZero();
    play(
        """
        A <- closed HANG_UP
        B <- closed HANG_UP
        """);
  }

  @Test
  void whoPublishesAllTheTimeDoesNotHoldUpTheStop() {
    play(
        """
        A joins lenient
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, *]
        """);
    comeToRest();
    play(
        """
        after 240 ms
        A -> [16, 2, {}, 'com.topic']
        """);
    assertThat(partFromIdle(9, DisconnectMode.HANG_UP)).as("may have calls under way").isEqualTo(1);
    play(
        """
        after 20 ms
        A -> [16, 3, {}, 'com.topic']
        """);
    assertThat(partFromIdle(9, DisconnectMode.HANG_UP)).isZero();
    play(
        """
        A -> [16, 4, {'acknowledge': true}, 'com.topic']
        A <- [8, 16, 4, {}, 'wamp.error.unavailable', ['the router is stopping']]
        after 300 ms
        A <- closed HANG_UP
        """);
  }

  @Test
  void unansweredPublicationDoesNotHoldUpTheStop() {
    scenario().outlet().answers(Taken.LATER);
    play(
        """
        A joins lenient
        A -> [16, 1, {'acknowledge': true}, 'com.out.a']
        after 240 ms
        """);
    assertThat(partFromIdle(9, DisconnectMode.HANG_UP)).isEqualTo(1);
    play("after 20 ms");
    assertThat(partFromIdle(9, DisconnectMode.HANG_UP)).isZero();
    play("A <- closed HANG_UP");
  }

  @Test
  void callsGoToCalleesElsewhereWhenTheirCalleeDoesNotRest() {
    callInFlight("lenient");
    comeToRest();
    play(
        """
        C joins lenient
        C -> [48, 1, {}, 'com.proc']
        C <- [8, 48, 1, {}, 'wamp.error.no_such_procedure', ...]
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        """);
  }

  @Test
  void earlyInTheDrainCallsAreRefusedOnlyAfterAPauseBetweenTwoCalls() {
    callInFlight("lenient");
    comeToRest(false);
    play(
        """
        B -> [48, 2, {}, 'com.proc']
        A <- [68, 2, $reg, {}]
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        A -> [70, 2, {}]
        B <- [50, 2, {}]
        """);
    comeToRest(false);
    play(
        """
        B -> [48, 3, {}, 'com.proc']
        B <- [8, 48, 3, {}, 'wamp.error.unavailable', ['the router is stopping'], {'dispatched': 'no'}]
        """);
  }

  private void comeToRest() {
    comeToRest(true);
  }

  private void comeToRest(boolean evenInCall) {
    for (SimulatedLoop loop : scenario().cluster().loops()) {
      loop.loop().comeToRest(evenInCall, scenario().cluster().now());
    }
  }

  @Test
  void callsOfAKilledSessionAreAnswered() {
    callInFlight("realm1");
    play(
        """
        C joins
        C -> [48, 1, {}, 'wamp.session.kill', [$B]]
        C <- [50, 1, {}]
        B <- [8, 48, 1, {}, 'wamp.error.canceled', *, {'dispatched': 'unknown'}]
        B <- [6, {}, 'wamp.close.killed']
        """);
  }

  private void callInFlight(String realm) {
    play(
        """
        A joins REALM without call_canceling
        B joins REALM
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $reg]
        B -> [48, 1, {}, 'com.proc']
        A <- [68, 1, $reg, {}]
        """
            .replace("REALM", realm));
  }

  @Test
  void strictRealmsHearAGoodbyeWhenTheRouterHangsUp() {
    play(
        """
        A joins
        B joins lenient
        C connects
        after 300 ms
        """);
    assertThat(partFromIdle(9, DisconnectMode.HANG_UP)).isZero();
    play(
        """
        A <- [6, {}, 'wamp.close.system_shutdown']
        B <- closed HANG_UP
        C <- nothing
        """);
    partFromAll(DisconnectMode.HANG_UP);
    play("C <- closed HANG_UP");
  }
}
