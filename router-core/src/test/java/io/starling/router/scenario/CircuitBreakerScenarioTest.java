package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CircuitBreakerSettings;
import io.starling.router.port.Counter;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A realm whose breakers open after two timeouts, for 500 ms. A calls, and B does not answer. */
class CircuitBreakerScenarioTest extends ScenarioTest {

  @BeforeEach
  void addRealm() {
    RoutingSettings usual = RoutingSettings.LENIENT;
    CircuitBreakerSettings rule =
        new CircuitBreakerSettings(
            MatchPolicy.PREFIX,
            Uri.of("com.shop."),
            2,
            Duration.ofMillis(500),
            Duration.ofMillis(100));
    RoutingSettings guarded =
        new RoutingSettings(
            usual.conformance(),
            usual.requestIds(),
            usual.roleCheck(),
            usual.uriStrictness(),
            usual.disclosure(),
            List.of(),
            usual.callTimeoutMaximum(),
            usual.trustLevels(),
            List.of(),
            false,
            List.of(rule));
    scenario().put(new RealmSettings(Uri.of("shop"), guarded));
    play("A joins shop\nB joins shop without call_canceling");
  }

  private void register(String callee, String procedure, String options) {
    play(
        "%1$s -> [64, 1, {%3$s}, '%2$s']\n%1$s <- [65, 1, *]"
            .formatted(callee, procedure, options));
  }

  private void timeOut(String procedure, int timeoutMillis) {
    play(
        """
        A -> [48, 1, {'timeout': %d}, '%s']
        B <- [68, *, *, *]
        after 120 ms
        A <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        """
            .formatted(timeoutMillis, procedure));
  }

  private void openBreaker() {
    timeOut("com.shop.pay", 100);
    timeOut("com.shop.pay", 100);
    assertThat(scenario().cluster().count(Counter.CIRCUIT_BREAKERS_OPENED)).isEqualTo(1);
  }

  @Test
  void callersAreRefusedAtOnceUntilAProbeIsAnswered() {
    register("B", "com.shop.pay", "");
    openBreaker();
    play(
        """
        A -> [48, 2, {}, 'com.shop.pay']
        A <- [8, 48, 2, {}, 'wamp.error.unavailable', *, {'dispatched': 'no'}]
        after 500 ms
        A -> [48, 3, {}, 'com.shop.pay']
        B <- [68, $probe, *, *]
        A -> [48, 4, {}, 'com.shop.pay']
        A <- [8, 48, 4, {}, 'wamp.error.unavailable', ...]
        B -> [8, 68, $probe, {}, 'com.shop.declined']
        A <- [8, 48, 3, {}, 'com.shop.declined']
        A -> [48, 5, {}, 'com.shop.pay']
        B <- [68, *, *, *]
        """);
  }

  @Test
  void aSharedRegistrationSkipsTheCallee() {
    play("C joins shop");
    register("B", "com.shop.pay", "'invoke': 'first'");
    play("after 5 ms");
    register("C", "com.shop.pay", "'invoke': 'first'");
    openBreaker();
    play("A -> [48, 2, {}, 'com.shop.pay']\nC <- [68, *, *, *]\nB <- nothing");
  }

  @Test
  void aCancellationCountsOnlyAtTheDeadline() {
    register("B", "com.shop.pay", "");
    cancelAfter(900);
    cancelAfter(990);
    assertThat(scenario().cluster().count(Counter.CIRCUIT_BREAKERS_OPENED)).isZero();
    cancelAfter(990);
    assertThat(scenario().cluster().count(Counter.CIRCUIT_BREAKERS_OPENED)).isEqualTo(1);
  }

  private void cancelAfter(int millis) {
    play(
        """
        A -> [48, 1, {'timeout': 1000}, 'com.shop.pay']
        B <- [68, *, *, *]
        after %d ms
        A -> [49, 1, {'mode': 'killnowait'}]
        A <- [8, 48, 1, {}, 'wamp.error.canceled', ...]
        """
            .formatted(millis));
  }

  @Test
  void forwardedTimeoutsCount() {
    register("B", "com.shop.pay", "'forward_timeout': true");
    for (String invocation : List.of("$first", "$second")) {
      play(
          """
          A -> [48, 1, {'timeout': 100}, 'com.shop.pay']
          B <- [68, %1$s, *, *]
          B -> [8, 68, %1$s, {}, 'wamp.error.timeout']
          A <- [8, 48, 1, {}, 'wamp.error.timeout']
          """
              .formatted(invocation));
    }
    play("A -> [48, 2, {}, 'com.shop.pay']\nA <- [8, 48, 2, {}, 'wamp.error.unavailable', ...]");
  }

  @Test
  void anImpatientCallerCannotOpenIt() {
    register("B", "com.shop.pay", "");
    for (int i = 0; i < 3; i++) {
      timeOut("com.shop.pay", 99);
    }
  }

  @Test
  void otherProceduresHaveNoBreaker() {
    register("B", "com.other.pay", "");
    for (int i = 0; i < 3; i++) {
      timeOut("com.other.pay", 100);
    }
  }
}
