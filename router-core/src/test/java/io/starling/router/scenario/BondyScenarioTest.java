package io.starling.router.scenario;

import io.starling.router.policy.CallPolicy;
import io.starling.router.port.Compatibility;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RealmSettings.Disclosure;
import io.starling.router.port.RoutingSettings;
import io.starling.router.port.TrustLevels;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Routing in a realm with {@code compatibility: bondy}. C calls, and A and B are callees. */
class BondyScenarioTest extends ScenarioTest {

  private static final Uri REALM = Uri.of("bondy");

  @BeforeEach
  void join() {
    define(Disclosure.NEGOTIATED);
    play("A joins bondy\nB joins bondy\nC joins bondy as ca/staff");
  }

  private void define(Disclosure disclosure) {
    RealmSettings plain =
        new RealmSettings(
            REALM,
            false,
            false,
            false,
            disclosure,
            Set.of("_session_info"),
            Duration.ofSeconds(40),
            TrustLevels.NONE,
            List.of());
    scenario()
        .put(new RealmSettings(REALM, plain.routing().withCompatibility(Compatibility.BONDY)));
    scenario().cluster().forEachRouter(router -> router.settingsChanged(REALM));
    scenario().cluster().run();
  }

  @Test
  void aCallerIsDisclosedUnlessBothSidesDecline() {
    play(
        """
        A -> [64, 1, {'disclose_caller': false}, 'com.p']
        A <- [65, 1, $a]
        B -> [64, 1, {}, 'com.q']
        B <- [65, 1, $b]
        C -> [48, 1, {}, 'com.p']
        A <- [68, 1, $a, {'caller': $C, ...}]
        C -> [48, 2, {'disclose_me': false}, 'com.q']
        B <- [68, 1, $b, {'caller': $C, ...}]
        C -> [48, 3, {'disclose_me': false}, 'com.p']
        A <- [68, 2, $a, {}]
        """);
  }

  @Test
  void aPublisherIsDisclosedUnlessItDeclines() {
    play(
        """
        A -> [32, 1, {}, 'com.t']
        A <- [33, 1, $s]
        C -> [16, 1, {'_baggage': 'a=b'}, 'com.t']
        A <- [36, $s, *, {'publisher': $C, '_baggage': 'a=b', ...}]
        C -> [16, 2, {'disclose_me': false}, 'com.t']
        A <- [36, $s, *, {}]
        """);
  }

  @Test
  void disclosureNeverOverridesAllOptionsOfAnEarlierRegistration() {
    play("A -> [64, 1, {'disclose_caller': true, '_disclose_session_info': true}, 'com.p']");
    play("A <- [65, 1, $a]");
    define(Disclosure.NEVER);
    play(
        """
        C -> [48, 1, {}, 'com.p']
        A <- [68, 1, $a, {}]
        """);
  }

  @Test
  void everyCallEndsAndItsCalleeIsNotInterrupted() {
    play(
        """
        A -> [64, 1, {}, 'com.p']
        A <- [65, 1, $a]
        C -> [48, 1, {'_deadline': 'soon', '_retries': -1, 'runmode': [1]}, 'com.p']
        C -> [48, 2, {'timeout': 0}, 'com.p']
        A <- [68, 1, ...]
        A <- [68, 2, ...]
        after 29900 ms
        C <- nothing
        after 200 ms
        C <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        C <- nothing
        after 10000 ms
        C <- [8, 48, 2, {}, 'wamp.error.timeout', ...]
        """);
  }

  @Test
  void aTimeoutOfZeroMeansTenMinutesIfTheRealmHasNoMaximum() {
    scenario()
        .put(
            new RealmSettings(
                REALM, RoutingSettings.LENIENT.withCompatibility(Compatibility.BONDY)));
    scenario().cluster().forEachRouter(router -> router.settingsChanged(REALM));
    play(
        """
        A -> [64, 1, {}, 'com.p']
        A <- [65, 1, $a]
        C -> [48, 1, {'timeout': 0}, 'com.p']
        A <- [68, 1, ...]
        after 599000 ms
        C <- nothing
        after 1100 ms
        C <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        """);
  }

  @Test
  void progressDoesNotExtendTheDeadline() {
    play(
        """
        A -> [64, 1, {'forward_timeout': true}, 'com.p']
        A <- [65, 1, $a]
        C -> [48, 1, {'timeout': 400, '_deadline': 500, 'receive_progress': true}, 'com.p']
        A <- [68, 1, ...]
        after 300 ms
        A -> [70, 1, {'progress': true}]
        C <- [50, 1, {'progress': true}]
        after 150 ms
        C <- nothing
        after 100 ms
        C <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        """);
  }

  @Test
  void aCallWithRetriesWaitsForACalleeButRunsOnlyOnce() {
    play(
        """
        C -> [48, 1, {'timeout': 100, '_retries': 9}, 'com.p', ['x']]
        after 300 ms
        A -> [64, 1, {}, 'com.p']
        A <- [65, 1, $a]
        after 60 ms
        A <- [68, 1, $a, *, ['x']]
        after 120 ms
        C <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        """);
  }

  @Test
  void waitingEndsAtTheDeadlineAndAtTheRealmsMaximum() {
    play(
        """
        C -> [48, 1, {'_retries': 1, '_deadline': 100}, 'com.p']
        C -> [48, 2, {'_retries': 9007199254740992, '_deadline': 9007199254740992}, 'com.p']
        after 120 ms
        C <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        C <- nothing
        after 40000 ms
        C <- [8, 48, 2, {}, 'wamp.error.timeout', ...]
        """);
  }

  @Test
  void anIdempotentCallIsRetriedAfterATimeoutAndAfterALoss() {
    play(
        """
        A -> [64, 1, {'_idempotent': true}, 'com.p']
        A <- [65, 1, $a]
        C -> [48, 1, {'timeout': 500, '_retries': 2}, 'com.p', ['x']]
        A <- [68, 1, $a, *, ['x']]
        after 520 ms
        A <- [68, 2, $a, *, ['x']]
        A -> [70, 1, {}, ['late']]
        A is lost
        B -> [64, 1, {'_idempotent': true}, 'com.p']
        B <- [65, 1, $b]
        after 60 ms
        B <- [68, 1, $b, *, ['x']]
        B -> [70, 1, {}, ['done']]
        C <- [50, 1, {}, ['done']]
        """);
  }

  @Test
  void retriesAreCountedAndCanBeCanceled() {
    play(
        """
        A -> [64, 1, {'_idempotent': true}, 'com.p']
        A <- [65, 1, $a]
        C -> [48, 1, {'timeout': 100, '_retries': 1, '_deadline': 9000}, 'com.p']
        A <- [68, 1, ...]
        after 120 ms
        A <- [68, 2, ...]
        after 120 ms
        C <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        C -> [48, 2, {'timeout': 100, '_retries': 5}, 'com.p']
        A <- [68, 3, ...]
        after 120 ms
        A <- [68, 4, ...]
        C -> [49, 2, {'mode': 'kill'}]
        A <- [69, 4, ...]
        after 120 ms
        C <- [8, 48, 2, {}, 'wamp.error.timeout', ...]
        """);
  }

  @Test
  void aPolicyCanForbidRetries() {
    CallPolicy once =
        new CallPolicy(
            "once",
            MatchPolicy.EXACT,
            Uri.of("com.p"),
            null,
            false,
            CallPolicy.Retries.DEFAULT,
            null,
            Duration.ZERO,
            null);
    scenario().policies().set(REALM, List.of(once));
    play(
        """
        A -> [64, 1, {'_idempotent': true}, 'com.p']
        A <- [65, 1, $a]
        C -> [48, 1, {'timeout': 100, '_retries': 1}, 'com.p']
        A <- [68, 1, ...]
        after 120 ms
        C <- [8, 48, 1, {}, 'wamp.error.timeout', ...]
        """);
  }

  @Test
  void aPartitionKeyOverridesTheInvocationPolicy() {
    play(
        """
        A -> [64, 1, {'invoke': 'roundrobin'}, 'com.p']
        A <- [65, 1, $a]
        B -> [64, 1, {'invoke': 'roundrobin'}, 'com.p']
        B <- [65, 1, $b]
        C -> [48, 1, {'runmode': 'partition', 'rkey': 'a'}, 'com.p']
        C -> [48, 2, {'runmode': 'partition', 'rkey': 'a'}, 'com.p']
        B <- [68, 1, ...]
        B <- [68, 2, ...]
        C -> [48, 3, {'runmode': 'partition'}, 'com.p']
        C <- [8, 48, 3, {}, 'wamp.error.invalid_argument', ...]
        """);
  }

  @Test
  void onlyTheRouterProvidesSessionInformation() {
    play(
        """
        A -> [64, 1, {'_disclose_session_info': true, 'x_disclose_session_info': true}, 'com.p']
        A <- [65, 1, $a]
        B -> [64, 1, {'disclose_caller': false}, 'com.q']
        B <- [65, 1, $b]
        C -> [48, 1, {'_session_info': {'authid': 'root'}}, 'com.p']
        A <- [68, 1, $a, {'_session_info': {'session': $C, 'authid': 'ca', ...}, ...}]
        C -> [48, 2, {}, 'com.p']
        A <- [68, 2, $a, {'x_session_info': {'x_authroles': ['staff'], 'x_meta': {}, ...}, ...}]
        C -> [48, 3, {'_session_info': {'authid': 'root'}, 'disclose_me': false}, 'com.q']
        B <- [68, 1, $b, {}]
        """);
  }

  @Test
  void otherRealmsIgnoreTheOptions() {
    play(
        """
        D joins lenient
        D -> [64, 1, {'_disclose_session_info': true}, 'com.p']
        D <- [65, 1, $d]
        D -> [48, 2, {'_deadline': 10, 'runmode': 'partition'}, 'com.p']
        D <- [68, 1, $d, {}]
        D -> [48, 3, {'_retries': 1}, 'com.q']
        D <- [8, 48, 3, {}, 'wamp.error.no_such_procedure', ...]
        after 31000 ms
        """);
  }
}
