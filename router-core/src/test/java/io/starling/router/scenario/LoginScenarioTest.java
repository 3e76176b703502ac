package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Authenticator;
import io.starling.router.port.Counter;
import io.starling.router.port.Principal;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Challenges, slow authenticators, and requests that arrive before WELCOME. */
class LoginScenarioTest extends ScenarioTest {

  @Test
  void t011_pipelinedRequestsAreServedInOrderWithoutAuthentication() {
    play(
        """
        A connects
        A => [1, 'realm1', {'roles': {'subscriber': {}, 'publisher': {}}}]
        A => [32, 1, {}, 'com.topic']
        A => [16, 2, {'acknowledge': true, 'exclude_me': false}, 'com.topic']
        A <- [2, *, {...}]
        A <- [33, 1, $sub]
        A <- [17, 2, $pub]
        A <- [36, $sub, $pub, {}]
        """);
  }

  @Test
  void t011_pipelinedRequestsAreAbortedWhenTheClientIsChallenged() {
    play(
        """
        A connects
        A => [1, 'realm1', {'roles': {'subscriber': {}}, 'authmethods': ['ticket']}]
        A => [32, 1, {}, 'com.topic']
        A <- [4, 'ticket', {}]
        A <- [3, {'message': *}, 'wamp.error.protocol_violation']
        A <- closed PROTOCOL_VIOLATION
        """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[1, 'realm1', {'roles': {'caller': {}}}]",
        "[48, 1, {}, 'com.proc']",
        "[6, {}, 'wamp.close.close_realm']"
      })
  void t012_challengedClientMayOnlyAuthenticate(String message) {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['ticket']}]
        A <- [4, 'ticket', {}]
        A -> %s
        A <- [3, {'message': *}, 'wamp.error.protocol_violation']
        A <- closed PROTOCOL_VIOLATION
        """
            .formatted(message));
  }

  @Test
  void rightAnswerToTheChallengeIsWelcome() {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['ticket'], 'authid': 'al'}]
        A <- [4, 'ticket', {}]
        A -> [5, 'right', {}]
        A <- [2, *, {'authid': 'al', ...}]
        """);
  }

  @Test
  void wrongAnswerToTheChallengeIsRefused() {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['ticket']}]
        A <- [4, 'ticket', {}]
        A -> [5, 'wrong', {}]
        A <- [3, {'message': 'wrong ticket'}, 'wamp.error.authentication_denied']
        A <- closed REFUSED
        """);
  }

  @Test
  void abortOfAChallengedClientIsNotAnswered() {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['ticket']}]
        A <- [4, 'ticket', {}]
        A -> [3, {}, 'com.reason']
        A <- nothing
        A <- closed PEER_ABORT
        """);
  }

  @Test
  void authenticationMayTakeSeveralRounds() {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['ticket']}]
        A <- [4, 'ticket', {}]
        A -> [5, 'again', {}]
        A <- [4, 'ticket', {}]
        A -> [5, 'again', {}]
        A <- [4, 'ticket', {}]
        A -> [5, 'right', {}]
        A <- [2, *, {...}]
        """);
  }

  @Test
  void t013_lateAnswerToTheChallengeIsRefused() {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['ticket']}]
        A <- [4, 'ticket', {}]
        after 10100 ms
        A <- closed POSTPONED
        """);
  }

  @Test
  void t013_lateAnswerToTheChallengeIsRefusedEvenWhenTheTimerHasNotFired() {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['ticket']}]
        A <- [4, 'ticket', {}]
        """);
    scenario().cluster().passWithoutTimers(Duration.ofSeconds(11));
    play(
        """
        A -> [5, 'right', {}]
        A <- closed POSTPONED
        """);
  }

  @Test
  void helloThatDoesNotComeInTimeClosesTheTransport() {
    play(
        """
        A connects
        after 9900 ms
        A <- nothing
        after 200 ms
        A <- nothing
        A <- closed HELLO_TIMEOUT
        """);
  }

  @Test
  void methodThatTheRealmDoesNotTakeIsRefused() {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['palmistry']}]
        A <- [3, {...}, 'wamp.error.no_matching_auth_method']
        A <- closed REFUSED
        """);
  }

  @Test
  void authenticatorThatFailsRefusesTheClient() {
    play(
        """
        A connects
        A -> [1, 'realm1', {'roles': {'caller': {}}, 'authmethods': ['broken']}]
        A <- [3, {'message': *}, 'wamp.error.authentication_failed']
        A <- closed REFUSED
        """);
    scenario().cluster().expectInternalErrors(1);
  }

  private static final String SLOW =
      """
      A connects
      A -> [1, 'realm1', {'roles': {'publisher': {}, 'subscriber': {}}, 'authmethods': ['slow']}]
      A <- nothing
      A is not paused
      """;

  @Test
  void authenticatorMayDecideLaterFromAnotherThread() {
    play(SLOW);
    Consumer<Authenticator.Step> decision = scenario().authenticator().takeWaiting();
    Authenticator.Accept acceptance = scenario().authenticator().acceptance();
    CompletableFuture.runAsync(() -> decision.accept(acceptance)).join();
    play(
        """
        A <- [2, *, {...}]
        A is not paused
        A -> [32, 1, {}, 'com.topic']
        A <- [33, 1, *]
        """);
  }

  @Test
  void sessionThatIsLetInForATimeEndsThenHoweverBusyItIs() {
    play(SLOW);
    Principal principal = scenario().authenticator().acceptance().principal();
    scenario()
        .authenticator()
        .takeWaiting()
        .accept(
            new Authenticator.Accept(principal, scenario().cluster().instant().plusSeconds(20)));
    play(
        """
        A <- [2, *, {...}]
        after 19800 ms
        A -> [32, 1, {}, 'com.topic']
        A <- [33, 1, *]
        after 300 ms
        A <- [6, {'message': *}, 'starling.credential.expired']
        A -> [6, {}, 'wamp.close.goodbye_and_out']
        A <- closed SHUTDOWN
        """);
  }

  @Test
  void whoLogsOutIsToldToTheAuthenticator() {
    play(
        """
        A joins realm1 as ann/user
        B joins realm1 as bob/user
        A -> [6, {}, 'wamp.close.logout']
        A <- [6, {}, 'wamp.close.goodbye_and_out']
        B -> [6, {}, 'wamp.close.close_realm']
        B <- [6, {}, 'wamp.close.goodbye_and_out']
        """);
    assertThat(scenario().authenticator().loggedOut()).containsExactly("realm1 ann");
  }

  @Test
  void onlyTheFirstDecisionOfAnAuthenticatorCounts() {
    play(SLOW);
    Consumer<Authenticator.Step> decision = scenario().authenticator().takeWaiting();
    decision.accept(scenario().authenticator().acceptance());
    decision.accept(new Authenticator.Deny(WampUris.AUTHENTICATION_DENIED, null));
    play("A <- [2, *, {...}]");
  }

  @Test
  void loginThatWaitsForLongIsNotTheClientsFault() {
    play(SLOW);
    play("after 300000 ms\nA <- nothing");
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().acceptance());
    play("A <- [2, *, {...}]");
  }

  @Test
  void loginThatIsNeverDecidedEndsWithoutAWord() {
    play(SLOW);
    play("after 600100 ms\nA <- closed POSTPONED");
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().acceptance());
    play("A <- nothing");
  }

  @Test
  void clientThatCannotBeLetInJustNowIsToldNothingAndMayComeAgain() {
    play(SLOW);
    scenario().authenticator().takeWaiting().accept(new Authenticator.Postpone());
    play("A <- closed POSTPONED");
    assertThat(scenario().cluster().count(Counter.SESSIONS_REFUSED)).isZero();
  }

  @Test
  void authenticatorKnowsWhetherTheClientStillWaits() {
    play(SLOW);
    Authenticator.Attempt attempt = scenario().authenticator().attempt();
    assertThat(attempt.gone()).isNotDone();
    play("A is lost");
    assertThat(attempt.gone()).isDone();
    scenario().authenticator().takeWaiting();
  }

  @Test
  void clientThatSendsMoreThanHelloIsNotReadFromMeanwhile() {
    play(SLOW);
    play("A -> [32, 1, {}, 'com.topic']\nA is paused");
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().acceptance());
    play("A <- [2, *, {...}]\nA <- [33, 1, *]\nA is not paused");
  }

  @Test
  void decisionForAClientThatLeftIsForgotten() {
    play(SLOW);
    play("A is lost");
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().acceptance());
    play("A <- nothing");
    assertThat(scenario().cluster().count(Counter.SESSIONS_OPENED)).isZero();
  }

  private void beginSlowlyWithPipelinedRequests() {
    play("A connects");
    // One burst: what was read before reading was paused arrives while the authenticator thinks.
    var client = scenario().client("A");
    var loop = client.loop().loop();
    String hello =
        "[1, \"realm1\", {\"roles\": {\"publisher\": {}, \"subscriber\": {}},"
            + " \"authmethods\": [\"slow\"]}]";
    client.sendJson(hello);
    client.sendJson("[32, 1, {}, \"com.topic\"]");
    client.sendJson(
        "[16, 2, {\"acknowledge\": true, \"exclude_me\": false}, \"com.topic\", [\"hi\"]]");
    client.runBurst(3);
    assertThat(loop.connections()).isEqualTo(1);
  }

  @Test
  void t011_pipelinedRequestsWaitForASlowAuthenticator() {
    beginSlowlyWithPipelinedRequests();
    play("A <- nothing");
    scenario().authenticator().takeWaiting().accept(scenario().authenticator().acceptance());
    play(
        """
        A <- [2, *, {...}]
        A <- [33, 1, $sub]
        A <- [17, 2, $pub]
        A <- [36, $sub, $pub, {}, ['hi']]
        """);
  }

  @Test
  void t011_pipelinedRequestsAreAbortedWhenASlowAuthenticatorChallenges() {
    beginSlowlyWithPipelinedRequests();
    scenario()
        .authenticator()
        .takeWaiting()
        .accept(
            new Authenticator.Challenge(
                "ticket", java.util.Map.of(), (signature, extra, next) -> {}));
    play(
        """
        A <- [4, 'ticket', {}]
        A <- [3, {'message': *}, 'wamp.error.protocol_violation']
        A <- closed PROTOCOL_VIOLATION
        """);
  }

  @Test
  void pipelinedRequestsOfARefusedClientAreForgotten() {
    beginSlowlyWithPipelinedRequests();
    scenario()
        .authenticator()
        .takeWaiting()
        .accept(new Authenticator.Deny(WampUris.AUTHENTICATION_DENIED, null));
    play(
        """
        A <- [3, {}, 'wamp.error.authentication_denied']
        A <- closed REFUSED
        """);
  }
}
