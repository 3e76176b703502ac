package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.GoodbyeNotice;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.Counter;
import io.starling.router.port.DynamicAuthorizer;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Sessions whose credentials expire, and {@code starling.session.renew}. */
class RenewalScenarioTest extends ScenarioTest {

  private static final String ROLES =
      "'roles': {'publisher': {}, 'caller': {},"
          + " 'subscriber': {'features': {'subscription_revocation': true}},"
          + " 'callee': {'features': {'registration_revocation': true}}}";

  /** Logs A in as ann, with a token that is valid for 20 seconds. */
  private void logIn(String moreDetails) {
    logIn(moreDetails, "ann staff 20");
  }

  private void logIn(String moreDetails, String token) {
    play(
        """
        A connects
        A -> [1, 'lenient', {'authmethods': ['oauth2'], %s%s}]
        A <- [4, 'oauth2', {}]
        A -> [5, '%s', {}]
        """
            .formatted(moreDetails, ROLES, token));
  }

  private void join() {
    logIn("");
    play("A <- [2, $A, {'x_expires_in': 20000, ...}]");
  }

  private void joinResumable() {
    logIn("'x_resumable': true, ");
    play("A <- [2, $A, {'x_resume_token': $token, ...}]");
  }

  private void resume() {
    play("A returns");
    play(
        "A -> [1, 'lenient', {'x_resume_token': '$token', 'x_resume_received': 0, " + ROLES + "}]");
  }

  private long count(Counter counter) {
    return scenario().cluster().count(counter);
  }

  @Test
  void welcomeAnnouncesRenewalOnlyForTokensAndTickets() {
    logIn("");
    play(
        """
        A <- [2, *, {'x_extensions': ['ping', 'subscribe_details', 'retained_end', 'gaps', 'history_gaps', 'separate', 'tasks', 'retained_state', 'renew'], ...}]
        B connects
        B -> [1, 'lenient', {'roles': {'caller': {}}}]
        B <- [2, *, {'x_extensions': ['ping', 'subscribe_details', 'retained_end', 'gaps', 'history_gaps', 'separate', 'tasks', 'retained_state'], ...}]
        B -> [48, 1, {}, 'starling.session.renew', ['ann staff 20']]
        B <- [8, 48, 1, {}, 'wamp.error.feature_not_supported', [*]]
        """);
  }

  @Test
  void renewalKeepsSubscriptionsRegistrationsAndOpenCalls() {
    join();
    play(
        """
        B joins lenient
        A -> [32, 1, {}, 'com.topic']
        A <- [33, 1, $sub]
        A -> [64, 2, {}, 'com.work']
        A <- [65, 2, $reg]
        B -> [48, 1, {}, 'com.work']
        A <- [68, 1, $reg, {}]
        after 15000 ms
        A -> [48, 3, {}, 'starling.session.renew', ['ann staff 60']]
        A <- [50, 3, {}, [], {'expires_in': 60000, 'authrole': 'staff'}]
        after 59000 ms
        A -> [70, 1, {}, ['done']]
        B <- [50, 1, {}, ['done']]
        B -> [16, 2, {}, 'com.topic', [1]]
        A <- [36, $sub, *, {}, [1]]
        after 1100 ms
        A <- closed HANG_UP
        """);
    assertThat(count(Counter.SESSIONS_RENEWED)).isEqualTo(1);
    assertThat(count(Counter.SESSIONS_EXPIRED)).isEqualTo(1);
  }

  @Test
  void aLateTimerAdmitsNoRequestAfterTheExpiry() {
    join();
    scenario().cluster().passWithoutTimers(Duration.ofSeconds(20));
    play(
        """
        A -> [16, 1, {'acknowledge': true}, 'com.topic']
        A <- [8, 16, 1, {...}, 'wamp.error.unavailable', [*]]
        after 400 ms
        A <- closed HANG_UP
        """);
    assertThat(count(Counter.SESSIONS_EXPIRED)).isEqualTo(1);
  }

  @Test
  void aLateDecisionDoesNotExtendTheLifetime() {
    logIn("", "slow");
    acceptAfterFiveSeconds("ann staff 20");
    play("A <- [2, *, {'x_expires_in': 15000, ...}]");
  }

  @Test
  void aCredentialThatExpiresDuringTheLoginOpensNoSession() {
    logIn("", "slow");
    acceptAfterFiveSeconds("ann staff 5");
    play("A <- closed POSTPONED");
  }

  @Test
  void aCredentialThatExpiresDuringTheRenewalIsRefused() {
    join();
    play("A -> [48, 1, {}, 'starling.session.renew', ['slow']]");
    acceptAfterFiveSeconds("ann staff 5");
    play("A <- [8, 48, 1, {}, 'wamp.error.authentication_denied', [*]]");
  }

  private void acceptAfterFiveSeconds(String token) {
    Step decision = scenario().authenticator().verify(token);
    play("after 5000 ms");
    scenario().authenticator().takeWaiting().accept(decision);
  }

  @Test
  void aShorterLifetimeReplacesALongerOne() {
    join();
    play(
        """
        A -> [48, 1, {}, 'starling.session.renew', ['ann staff 2']]
        A <- [50, 1, {}, [], {'expires_in': 2000, ...}]
        after 2100 ms
        A <- closed HANG_UP
        """);
  }

  @Test
  void aCredentialWithoutExpiryEndsTheExpiry() {
    join();
    play(
        """
        A -> [48, 1, {}, 'starling.session.renew', ['ann staff 0']]
        A <- [50, 1, {}, [], {'authrole': 'staff'}]
        after 60000 ms
        A -> [32, 2, {}, 'com.topic']
        A <- [33, 2, *]
        """);
  }

  @Test
  void newGroupsApplyBeforeTheResult() {
    scenario().authorizer().deny("nobody CALL com.x EXACT");
    join();
    play(
        """
        A -> [32, 1, {}, 'com.topic']
        A <- [33, 1, $sub]
        A -> [64, 2, {}, 'com.work']
        A <- [65, 2, $reg]
        A -> [48, 3, {}, 'starling.session.renew', ['ann banned 20']]
        A <- [35, 0, {'subscription': $sub, ...}]
        A <- [67, 0, {'registration': $reg, ...}]
        A <- [50, 3, {}, [], {'authrole': 'banned', ...}]
        A -> [32, 4, {}, 'com.topic']
        A <- [8, 32, 4, {}, 'wamp.error.not_authorized', [*]]
        A -> [48, 5, {}, 'starling.session.renew', ['ann staff 20']]
        A <- [50, 5, {}, [], {...}]
        A -> [32, 6, {}, 'com.topic']
        A <- [33, 6, *]
        """);
  }

  @Test
  void aNewRoleGetsANewSnapshotOfLiveState() {
    join();
    play(
        """
        A -> [16, 1, {'retain': true, 'eligible_authrole': ['staff']}, 'com.a', [1]]
        A -> [32, 2, {'match': 'prefix', 'x_retained_state': true}, 'com.']
        A <- [33, 2, $sub]
        A <- [36, $sub, *, {}, [], {'state': 'loading'}]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        A <- [36, $sub, *, {}, [], {'state': 'loaded', 'newest': 'com.a'}]
        A -> [48, 3, {}, 'starling.session.renew', ['ann guest 20']]
        A <- [50, 3, ...]
        A <- [36, $sub, *, {}, [], {'state': 'loading'}]
        A <- [36, $sub, *, {}, [], {'state': 'loaded'}]
        """);
  }

  @Test
  void receiverListsAndDisclosureUseTheNewRole() {
    join();
    play(
        """
        B joins lenient
        A -> [32, 1, {}, 'com.topic']
        A <- [33, 1, $sub]
        B -> [32, 1, {}, 'com.news']
        B <- [33, 1, *]
        A -> [16, 2, {'disclose_me': true}, 'com.news']
        B <- [36, *, *, {'publisher_authrole': 'staff', ...}]
        A -> [48, 3, {}, 'starling.session.renew', ['ann guest 20']]
        A <- [50, 3, {}, [], {...}]
        B -> [16, 2, {'eligible_authrole': ['staff']}, 'com.topic', [1]]
        B -> [16, 3, {'eligible_authrole': ['guest']}, 'com.topic', [2]]
        A <- [36, $sub, *, {}, [2]]
        A -> [16, 4, {'disclose_me': true}, 'com.news']
        B <- [36, *, *, {'publisher_authrole': 'guest', ...}]
        """);
  }

  @Test
  void aFailedRenewalChangesNothing() {
    join();
    play(
        """
        A -> [48, 1, {}, 'starling.session.renew', ['nonsense']]
        A <- [8, 48, 1, {}, 'wamp.error.authentication_denied', [*]]
        A -> [48, 2, {}, 'starling.session.renew', ['bob admin 60']]
        A <- [8, 48, 2, {}, 'wamp.error.authentication_denied', [*]]
        A -> [48, 3, {}, 'starling.session.renew', ['busy']]
        A <- [8, 48, 3, {}, 'wamp.error.unavailable', [*]]
        A -> [48, 4, {}, 'starling.session.renew', [7]]
        A <- [8, 48, 4, {}, 'wamp.error.invalid_argument', [*]]
        after 19900 ms
        A -> [48, 5, {}, 'wamp.session.get', [$A]]
        A <- [50, 5, {}, [{'authid': 'ann', 'authrole': 'staff', ...}]]
        after 500 ms
        A <- closed HANG_UP
        """);
    assertThat(count(Counter.RENEWALS_REFUSED)).isEqualTo(3);
  }

  @Test
  void theAuthenticatorIsAskedAsAtTheLogin() {
    logIn("'authrole': 'staff', 'authextra': {'tenant': 'a'}, ");
    play(
        """
        A <- [2, $A, {...}]
        A -> [48, 1, {}, 'starling.session.renew', ['ann staff 20']]
        A <- [50, 1, {}, [], {...}]
        """);
    HelloDetails asked = scenario().authenticator().attempt().hello();

    assertThat(asked.authid()).isEqualTo("ann");
    assertThat(asked.authrole()).isEqualTo("staff");
    assertThat(asked.authExtra()).isEqualTo(Map.of("tenant", "a"));
  }

  @Test
  void aSessionHasOneRenewalAtATime() {
    join();
    play(
        """
        A -> [48, 1, {}, 'starling.session.renew', ['slow']]
        A -> [48, 2, {}, 'starling.session.renew', ['ann staff 60']]
        A <- [8, 48, 2, {}, 'wamp.error.unavailable', [*]]
        """);
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().verify("ann a 9"));
    play("A <- [50, 1, {}, [], {'expires_in': 9000, 'authrole': 'a'}]");
  }

  @Test
  void aCanceledRenewalIsNotApplied() {
    join();
    play(
        """
        A -> [48, 1, {}, 'starling.session.renew', ['slow']]
        A -> [49, 1, {}]
        A <- [8, 48, 1, {}, 'wamp.error.canceled', [*]]
        """);
    assertThat(scenario().authenticator().attempt().gone()).isDone();
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().verify("ann a 90"));
    play(
        """
        after 20100 ms
        A <- closed HANG_UP
        """);
  }

  @Test
  void aLateDecisionDoesNotReviveAnExpiredSession() {
    join();
    play(
        """
        A -> [48, 1, {}, 'starling.session.renew', ['slow']]
        after 20100 ms
        A <- [8, 48, 1, {}, 'wamp.error.canceled', [*], {...}]
        after 300 ms
        A <- closed HANG_UP
        """);
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().verify("ann a 90"));
    scenario().cluster().run();

    assertThat(count(Counter.SESSIONS_RENEWED)).isZero();
  }

  @Test
  void revocationFollowsTheNewCredential() {
    join();
    play(
        """
        A -> [48, 1, {}, 'starling.session.renew', ['ann staff 60']]
        A <- [50, 1, {}, [], {...}]
        """);
    revoke("ann staff 20");
    play("A <- nothing");
    revoke("ann staff 60");
    play("A <- [6, {...}, 'wamp.close.killed']");
  }

  private void revoke(String token) {
    scenario()
        .router()
        .router()
        .closeSessions(
            Uri.of("lenient"),
            who -> token.equals(who.credential()),
            GoodbyeNotice.of(WampUris.KILLED, "revoked"));
  }

  @Test
  void expiryAnswersOpenAndLateRequestsAndThenHangsUp() {
    join();
    play(
        """
        B joins lenient without call_canceling
        B -> [64, 1, {}, 'com.work']
        B <- [65, 1, *]
        A -> [48, 1, {}, 'com.work']
        B <- [68, 1, *, {}]
        after 20050 ms
        A <- [8, 48, 1, {}, 'wamp.error.canceled', [*], {...}]
        A -> [48, 2, {}, 'com.work']
        A <- [8, 48, 2, {...}, 'wamp.error.unavailable', ['the credentials of this session have expired'], {...}]
        after 300 ms
        A <- closed HANG_UP
        """);
  }

  @Test
  void aResumableSessionGetsGoodbye() {
    joinResumable();
    play(
        """
        after 20100 ms
        A <- [6, {'message': *}, 'starling.credential.expired']
        """);
  }

  @Test
  void starlingsOwnClientsGetGoodbye() {
    logIn("'agent': 'starling-client', ");
    play(
        """
        A <- [2, *, {...}]
        after 20100 ms
        A <- [6, {'message': *}, 'starling.credential.expired']
        """);
  }

  @Test
  void aResumedSessionKeepsItsExpiry() {
    joinResumable();
    play(
        """
        A is lost
        after 15000 ms
        """);
    resume();
    play(
        """
        A <- [2, $A, {'x_resumed': true, 'x_expires_in': 5000, ...}]
        after 5100 ms
        A <- [6, {'message': *}, 'starling.credential.expired']
        """);
  }

  @Test
  void aDetachedSessionEndsWithItsCredential() {
    joinResumable();
    play(
        """
        B joins lenient
        B -> [32, 1, {}, 'wamp.session.on_leave']
        B <- [33, 1, *]
        A is lost
        after 20100 ms
        B <- [36, *, *, {...}, [$A, 'ann', 'staff']]
        """);
    resume();
    play("A <- [3, {...}, 'starling.error.not_resumable']");
  }

  @Test
  void aRenewalThatIsDecidedWhileDetachedApplies() {
    joinResumable();
    play(
        """
        A -> [48, 1, {}, 'starling.session.renew', ['slow']]
        A is lost
        """);
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().verify("ann a 90"));
    play("A <- nothing");
    play("after 25000 ms");
    resume();
    play(
        """
        A <- [2, $A, {'x_expires_in': 65000, 'authrole': 'a', ...}]
        A <- [50, 1, {}, [], {...}]
        """);
  }

  @Test
  void aRenewalAsksTheAuthorizerAgain() {
    scenario().authorizer().leaveOpen("ann SUBSCRIBE com.room EXACT");
    scenario()
        .authorizer()
        .askOutside(new DynamicAuthorizer(Uri.of("com.auth"), null, Duration.ofSeconds(5)));
    join();
    play(
        """
        Z joins lenient
        Z -> [64, 1, {}, 'com.auth']
        Z <- [65, 1, $R]
        A -> [32, 1, {}, 'com.room']
        Z <- [68, 1, $R, {}, [...]]
        Z -> [70, 1, {}, [{'allow': true, 'cache': true}]]
        A <- [33, 1, $S]
        A -> [48, 2, {}, 'starling.session.renew', ['ann staff 60']]
        A <- [50, 2, ...]
        Z <- [68, 2, $R, {}, [...]]
        Z -> [70, 2, {}, [false]]
        A <- [35, 0, {'subscription': $S, 'reason': *}]
        """);
  }
}
