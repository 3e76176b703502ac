package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Counter;
import io.starling.router.port.DynamicAuthorizer;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Z is the authorizer, B is a member of the room {@code com.room}, and A is the application. */
class ReauthorizationScenarioTest extends ScenarioTest {

  @BeforeEach
  void join() {
    scenario().put(FollowScenarioTest.DURABLE);
    TestHistories.of(scenario());
    for (Action action : Action.values()) {
      scenario().authorizer().leaveOpen("b " + action + " com.room EXACT");
    }
    scenario()
        .authorizer()
        .askOutside(new DynamicAuthorizer(Uri.of("com.auth"), null, Duration.ofSeconds(5)));
    play(
        """
        Z joins durable
        Z -> [64, 1, {}, 'com.auth']
        Z <- [65, 1, $R]
        B joins durable
        A joins durable
        """);
  }

  private void subscribe(String options, String answer) {
    play(
        """
        B -> [32, 1, %s, 'com.room']
        Z <- [68, 1, $R, {}, [...]]
        Z -> [70, 1, {}, [%s]]
        B <- [33, 1, $S]
        """
            .formatted(options, answer));
  }

  private void publishAndReceive(int request) {
    play("A -> [16, " + request + ", {}, 'com.room', ['hello']]");
    play("after 100");
    play("B <- [36, $S, *, {...}, ['hello']]");
  }

  @Test
  void noEventFollowsTheResult() {
    subscribe("{'_key': 1}", "{'allow': true, 'cache': true}");
    play(
        """
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'authid': 'b'}]
        A <- nothing
        Z <- [68, 2, $R, {}, [{...}, 'com.room', 'subscribe', {'match': 'exact', '_key': 1}]]
        Z -> [70, 2, {}, [false]]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        A -> [16, 2, {}, 'com.room', ['secret']]
        B <- [35, 0, {'subscription': $S, 'reason': *}]
        B <- nothing
        """);
  }

  @Test
  void anAnswerFromBeforeTheChangeIsNotUsed() {
    play(
        """
        B -> [32, 1, {}, 'com.room']
        Z <- [68, 1, $R, {}, [...]]
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'authid': 'b'}]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        Z -> [70, 1, {}, [{'allow': true, 'cache': true}]]
        Z <- [68, 2, $R, {}, [...]]
        Z -> [70, 2, {}, [false]]
        B <- [8, 32, 1, {}, 'wamp.error.not_authorized', ...]
        """);
  }

  @Test
  void aFailedCheckIsReportedAndRepeated() {
    subscribe("{}", "true");
    play(
        """
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'authid': 'b'}]
        Z <- [68, 2, $R, {}, [...]]
        Z -> [8, 68, 2, {}, 'com.database_down']
        A <- [50, 1, {}, [{'unconfirmed': [*]}]]
        B <- nothing
        after 300
        Z <- [68, 3, $R, {}, [...]]
        Z -> [70, 3, {}, [false]]
        B <- [35, 0, {'subscription': $S, 'reason': *}]
        """);
  }

  @PlayedIn(Topology.THREE_NODES_ENCODED)
  void anUnreachableNodeIsNamed() {
    play(
        """
        node 3 loses node 2
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'authid': 'b'}]
        A <- [50, 1, {}, [{'unconfirmed': [*]}]]
        node 3 finds node 2
        """);
  }

  @Test
  void otherUsersAndUrisAreNotChecked() {
    subscribe("{}", "true");
    play(
        """
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'authid': 'c'}]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        A -> [48, 2, {}, 'starling.session.reauthorize', [], {'uri': 'com.other'}]
        A <- [50, 2, {}, [{'unconfirmed': []}]]
        A -> [48, 3, {}, 'starling.session.reauthorize', [], {'user': 'b'}]
        A <- [8, 48, 3, {}, 'wamp.error.invalid_argument', ...]
        Z <- nothing
        """);
  }

  @Test
  void aPatternCoversTheDecisionsOnItsTopics() {
    subscribe("{}", "{'allow': true, 'cache': true}");
    int request = 0;
    for (String pattern : List.of("com.", ".room", "com.#", "+.room", "com.*")) {
      request++;
      play(
          """
          A -> [48, %1$d, {}, 'starling.session.reauthorize', [], {'uri': '%3$s'}]
          Z <- [68, %2$d, $R, {}, [...]]
          Z -> [70, %2$d, {}, [{'allow': true, 'cache': true}]]
          A <- [50, %1$d, {}, [{'unconfirmed': []}]]
          """
              .formatted(request, request + 1, pattern));
    }
  }

  @Test
  void aScopeThatNamesNothingIsRefused() {
    play(
        """
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'authid': ''}]
        A <- [8, 48, 1, {}, 'wamp.error.invalid_argument', ...]
        A -> [48, 2, {}, 'starling.session.reauthorize', [], {'uri': 'com room'}]
        A <- [8, 48, 2, {}, 'wamp.error.invalid_uri', ...]
        """);
  }

  @Test
  void aFailureDoesNotReadLikeARefusal() {
    play(
        """
        B -> [32, 1, {}, 'com.room']
        Z <- [68, 1, $R, {}, [...]]
        Z -> [8, 68, 1, {}, 'com.database_down', ['a secret']]
        B <- [8, 32, 1, {}, 'wamp.error.authorization_failed', ['may not subscribe to com.room now, because the authorizer failed; the router logs the cause']]
        """);
  }

  @Test
  void aCachedDecisionCoversOnlyItsOwnOptions() {
    play(
        """
        B -> [64, 1, {}, 'com.room']
        Z <- [68, 1, $R, {}, [...]]
        Z -> [70, 1, {}, [{'allow': true, 'cache': true}]]
        B <- [65, 1, $P]
        B -> [64, 2, {'force_reregister': true}, 'com.room']
        Z <- [68, 2, $R, {}, [{...}, 'com.room', 'register', {'match': 'exact', 'force_reregister': true}]]
        Z -> [70, 2, {}, [false]]
        B <- [8, 64, 2, {}, 'wamp.error.not_authorized', ...]
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'authid': 'b'}]
        Z <- [68, 3, $R, {}, [...]]
        Z -> [70, 3, {}, [false]]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        B <- [67, 0, {'registration': $P, 'reason': *}]
        """);
  }

  @Test
  void aDeduplicationIdDoesNotDefeatTheCache() {
    play(
        """
        B -> [16, 1, {'x_id': 'one', 'eligible': [7]}, 'com.room']
        Z <- [68, 1, $R, {}, [{...}, 'com.room', 'publish', {'match': 'exact', 'eligible': [7]}]]
        Z -> [70, 1, {}, [{'allow': true, 'cache': true}]]
        B -> [16, 2, {'x_id': 'two', 'eligible': [7]}, 'com.room']
        Z <- nothing
        """);
  }

  @Test
  void aDurableSubscriptionIsAuthorizedOnce() {
    subscribe("{'x_after': 'now'}", "true");
    for (int i = 1; i <= 5; i++) {
      publishAndReceive(i);
    }
    assertThat(scenario().cluster().count(Counter.AUTHORIZATIONS_ASKED)).isEqualTo(1);
  }

  @Test
  void anExpiredDecisionOnADurableSubscriptionIsRenewed() {
    subscribe("{'x_after': 'now'}", "{'allow': true, 'cache': 2}");
    play("after 3000");
    publishAndReceive(1);
    play(
        """
        Z <- [68, 2, $R, {}, [...]]
        Z -> [70, 2, {}, [{'allow': true, 'cache': 2}]]
        """);

    publishAndReceive(2);
    play("Z <- nothing");
    play("after 3000");
    publishAndReceive(3);
    play(
        """
        Z <- [68, 3, $R, {}, [...]]
        Z -> [70, 3, {}, [false]]
        B <- [35, 0, {'subscription': $S, 'reason': *}]
        """);
  }

  @Test
  void aTestamentIsPublishedWithConsent() {
    addTestament();
    play(
        """
        B is lost
        Z <- [36, $T, *, {...}, ['gone']]
        """);
  }

  @Test
  void aTestamentLosesItsConsent() {
    addTestament();
    play(
        """
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'authid': 'b'}]
        Z <- [68, 2, $R, {}, [...]]
        Z -> [70, 2, {}, [false]]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        B is lost
        Z <- nothing
        """);
  }

  private void addTestament() {
    play(
        """
        Z -> [32, 2, {}, 'com.room']
        Z <- [33, 2, $T]
        B -> [48, 1, {}, 'wamp.session.add_testament', ['com.room', ['gone']]]
        Z <- [68, 1, $R, {}, [...]]
        Z -> [70, 1, {}, [true]]
        B <- [50, 1, {}]
        """);
  }

  @Test
  void aFlushDoesNotOvertakeATestament() {
    play(
        """
        B -> [48, 1, {}, 'wamp.session.add_testament', ['com.room']]
        B -> [48, 2, {}, 'wamp.session.flush_testaments']
        Z <- [68, 1, $R, {}, [...]]
        Z -> [70, 1, {}, [true]]
        B <- [50, 1, {}]
        B <- [50, 2, {}, [1]]
        """);
  }

  @Test
  void aRetainedEventNeedsConsent() {
    play(
        """
        A -> [16, 1, {'retain': true}, 'com.room', ['secret']]
        B -> [48, 1, {}, 'starling.topic.get', ['com.room']]
        Z <- [68, 1, $R, {}, [...]]
        Z -> [70, 1, {}, [false]]
        B <- [8, 48, 1, {}, 'wamp.error.not_authorized', ...]
        B -> [48, 2, {}, 'starling.retained.topics', ['com.room', {}]]
        Z <- [68, 2, $R, {}, [...]]
        Z -> [70, 2, {}, [false]]
        B <- [50, 2, {}, [*, []]]
        B -> [48, 3, {}, 'starling.retained.topics', ['com.room', {}]]
        Z <- [68, 3, $R, {}, [...]]
        Z -> [70, 3, {}, ['broken']]
        B <- [8, 48, 3, {}, 'wamp.error.authorization_failed', ...]
        B -> [48, 4, {}, 'starling.topic.get', ['com.room']]
        Z <- [68, 4, $R, {}, [...]]
        Z -> [70, 4, {}, [true]]
        B <- [50, 4, {}, [{'args': ['secret'], ...}]]
        """);
  }

  @Test
  void aListOmitsWhatTheAuthorizerDoesNotKnowAndFailsInAnOutage() {
    play(
        """
        A -> [64, 1, {}, 'com.room']
        A <- [65, 1, *]
        B -> [48, 1, {}, 'starling.procedure.list', [], {'prefix': ['com.']}]
        Z <- [68, 1, $R, {}, [...]]
        Z -> [8, 68, 1, {}, 'wamp.error.runtime_error', ['KeyError']]
        B <- [50, 1, {}, [[{'uri': 'com.auth', ...}]]]
        B -> [48, 2, {}, 'starling.procedure.list', [], {'prefix': ['com.']}]
        Z <- [68, 2, $R, {}, [...]]
        Z -> [70, 2, {}]
        B <- [50, 2, {}, [[{'uri': 'com.auth', ...}]]]
        B -> [48, 3, {}, 'starling.procedure.list', [], {'prefix': ['com.']}]
        Z <- [68, 3, $R, {}, [...]]
        Z -> [8, 68, 3, {}, 'wamp.error.unavailable']
        B <- [8, 48, 3, {}, 'wamp.error.authorization_failed', ...]
        B -> [48, 4, {}, 'starling.procedure.list', [], {'prefix': ['com.']}]
        Z <- [68, 4, $R, {}, [...]]
        Z is lost
        B <- [8, 48, 4, {}, 'wamp.error.authorization_failed', ...]
        """);
  }

  @Test
  void aSessionCanEndDuringAnInquiry() {
    play(
        """
        B -> [48, 1, {}, 'starling.topic.get', ['com.room']]
        B is lost
        Z <- [68, 1, $R, {}, [...]]
        Z <- [69, 1, {'mode': 'killnowait'}]
        Z -> [70, 1, {}, [true]]
        Z <- nothing
        """);
  }

  @Test
  void laterCallsDoNotKeepARemovedMemberSubscribed() {
    subscribe("{}", "true");
    play(
        """
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'uri': 'com.room'}]
        Z <- [68, 2, $R, {}, [...]]
        A -> [48, 2, {}, 'starling.session.reauthorize', [], {'uri': 'com.room'}]
        A -> [48, 3, {}, 'starling.session.reauthorize', [], {'authid': 'b'}]
        Z -> [70, 2, {}, [false]]
        B <- [35, 0, {'subscription': $S, 'reason': *}]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        A <- [50, 2, {}, [{'unconfirmed': []}]]
        Z <- [68, 3, $R, {}, [...]]
        Z -> [70, 3, {}, [false]]
        A <- [50, 3, {}, [{'unconfirmed': []}]]
        """);
  }

  @Test
  void anAnswerConfirmsOnlyTheCallsThatPrecedeItsQuestion() {
    subscribe("{}", "true");
    play(
        """
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'uri': 'com.room'}]
        Z <- [68, 2, $R, {}, [...]]
        A -> [48, 2, {}, 'starling.session.reauthorize', [], {'authid': 'b'}]
        Z -> [70, 2, {}, [{'allow': true, 'cache': true}]]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        A <- nothing
        Z <- [68, 3, $R, {}, [...]]
        Z -> [70, 3, {}, [false]]
        B <- [35, 0, {'subscription': $S, 'reason': *}]
        A <- [50, 2, {}, [{'unconfirmed': []}]]
        """);
  }

  @Test
  void repeatedCallsDoNotKeepANewMemberOut() {
    play(
        """
        B -> [32, 1, {}, 'com.room']
        Z <- [68, 1, $R, {}, [...]]
        A -> [48, 1, {}, 'starling.session.reauthorize', [], {'uri': 'com.room'}]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        Z -> [70, 1, {}, [true]]
        Z <- [68, 2, $R, {}, [...]]
        A -> [48, 2, {}, 'starling.session.reauthorize', [], {'uri': 'com.room'}]
        Z -> [70, 2, {}, [true]]
        B <- [33, 1, $S]
        A <- nothing
        Z <- [68, 3, $R, {}, [...]]
        Z -> [70, 3, {}, [false]]
        B <- [35, 0, {'subscription': $S, 'reason': *}]
        A <- [50, 2, {}, [{'unconfirmed': []}]]
        """);
  }

  @Test
  void changesOfOtherGrantsDoNotKeepARemovedMemberSubscribed() {
    subscribe("{}", "true");
    play("A -> [48, 1, {}, 'starling.session.reauthorize']");
    play("Z <- [68, 2, $R, {}, [...]]");
    scenario().authorizer().deny("c CALL com.other EXACT");
    play(
        """
        Z -> [70, 2, {}, [false]]
        B <- [35, 0, {'subscription': $S, 'reason': *}]
        A <- [50, 1, {}, [{'unconfirmed': []}]]
        """);
  }

  @PlayedIn(Topology.THREE_NODES_ENCODED)
  void manyCallsShareTheirChecksAndANamedMapGoesFirst() {
    int maps = 40;
    int calls = 20;
    for (int i = 1; i <= maps; i++) {
      scenario().authorizer().leaveOpen("b SUBSCRIBE map.%d. PREFIX".formatted(i));
      play("B -> [32, %d, {'match': 'prefix'}, 'map.%<d.']".formatted(i));
      allow(i, "*");
      play("B <- [33, *, *]");
    }

    for (int i = 1; i <= calls; i++) {
      play(
          "A -> [48, %d, {}, 'starling.session.reauthorize', [], {'uri': 'map.%d'}]"
              .formatted(i, 37 * i));
    }

    allow(maps + 1, "'map.37.'");
    for (int i = maps + 2; i <= 3 * maps; i++) {
      allow(i, "*");
    }
    play("A <- [50, *, {}, [{'unconfirmed': []}]]\n".repeat(calls) + "Z <- nothing");
  }

  private void allow(int invocation, String uri) {
    play("Z <- [68, %d, $R, {}, [{...}, %s, ...]]".formatted(invocation, uri));
    play("Z -> [70, %d, {}, [true]]".formatted(invocation));
  }
}
