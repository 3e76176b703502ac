package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Told;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What only a cluster has: nodes that die, drain, freeze or do not reach each other. All other
 * scripts are played over several nodes as well, see {@link Topology}.
 *
 * <p>A is on node 1, B on node 2, C on node 3 where there is one, else on node 1.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(names = {"TWO_NODES", "THREE_NODES_ENCODED"})
class ClusterScenarioTest extends ScriptedTest {

  private static final String CALLEE_B =
      """
      A joins
      B joins
      C joins
      B -> [64, 1, {}, 'com.proc']
      B <- [65, 1, $reg]
      """;

  private static final String OPEN_CALL =
      CALLEE_B
          + """
          A -> [48, 1, {}, 'com.proc', ['first']]
          B <- [68, 1, $reg, {}, ['first']]
          """;

  // -------------------------------------------------------------------------- nodes that die

  @Test
  void eachOpenCallToANodeThatDiesFailsOnce() {
    play(
        OPEN_CALL
            + """
            C -> [48, 1, {}, 'com.proc']
            B <- [68, 2, $reg, {}]
            node 2 dies
            A <- [8, 48, 1, {}, 'wamp.error.network_failure', [*], {'dispatched': 'unknown', 'node': *}]
            C <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
            A -> [48, 2, {}, 'com.proc']
            A <- [8, 48, 2, {}, 'wamp.error.no_such_procedure', ...]
            """);
    assertThat(scenario().cluster().count(Counter.CALLS_LOST)).isEqualTo(2);
  }

  @Test
  void nodeThatStartsAgainServesAgain() {
    play(
        OPEN_CALL
            + """
            node 2 dies
            A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
            node 2 starts
            D connects to node 2
            D joins
            D -> [64, 1, {}, 'com.proc']
            D <- [65, 1, $again]
            D -> [32, 2, {}, 'com.topic']
            D <- [33, 2, $sub]
            A -> [48, 2, {}, 'com.proc']
            D <- [68, 1, $again, {}]
            D -> [70, 1, {}, ['done']]
            A <- [50, 2, {}, ['done']]
            A -> [16, 3, {}, 'com.topic', [1]]
            D <- [36, $sub, *, {}, [1]]
            """);
  }

  @Test
  void calleeIsInterruptedWhenTheCallersNodeDies() {
    play(
        OPEN_CALL
            + """
            node 1 dies
            B <- [69, 1, {'mode': 'killnowait'}]
            B -> [70, 1, {}, ['too late']]
            B <- nothing
            """);
  }

  @Test
  void calleeThatCannotBeInterruptedHearsNothingOfTheCallersNode() {
    play(
        """
        A joins
        B joins realm1 without call_canceling
        B -> [64, 1, {}, 'com.proc']
        B <- [65, 1, $reg]
        A -> [48, 1, {}, 'com.proc']
        B <- [68, 1, $reg, {}]
        node 1 dies
        B <- nothing
        B -> [70, 1, {}]
        B -> [16, 2, {'acknowledge': true}, 'com.topic']
        B <- [17, 2, *]
        """);
  }

  @Test
  void interestOfANodeEndsWithIt() {
    play(
        """
        A joins
        B joins
        B -> [32, 1, {}, 'com.topic']
        B <- [33, 1, $sub]
        A -> [48, 1, {}, 'wamp.subscription.match', ['com.topic']]
        A <- [50, 1, {}, [[$sub]]]
        node 2 dies
        A -> [48, 2, {}, 'wamp.subscription.match', ['com.topic']]
        A <- [50, 2, {}, [null]]
        """);
  }

  // ---------------------------------------------------------------------- links that are cut

  @Test
  void callOverALinkThatBreaksFailsAtBothEnds() {
    play(
        OPEN_CALL
            + """
            node 1 loses node 2
            A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
            B <- [69, 1, {'mode': 'killnowait'}]
            B -> [70, 1, {}, ['too late']]
            A -> [48, 2, {}, 'com.proc']
            A <- [8, 48, 2, {}, *, ...]
            node 1 finds node 2
            A -> [48, 3, {}, 'com.proc']
            B <- [68, 2, $reg, {}]
            B -> [70, 2, {}, ['done']]
            A <- [50, 3, {}, ['done']]
            """);
  }

  @Test
  void cancelledCallWhoseLinkBreaksStillGetsItsAnswer() {
    play(
        OPEN_CALL
            + """
            A -> [49, 1, {'mode': 'kill'}]
            B <- [69, 1, {'mode': 'kill'}]
            node 1 loses node 2
            A <- [8, 48, 1, {}, 'wamp.error.network_failure', ...]
            B <- nothing
            """);
  }

  @Test
  void callThatWasOnItsWayWhenItsNodeWasForgottenReachesNobody() {
    play(CALLEE_B);
    RemoteNode caller = scenario().cluster().network().seenFrom(1, 0);
    play("node 1 loses node 2");
    scenario()
        .client("B")
        .loop()
        .loop()
        .receive(
            caller,
            new Offered(
                64,
                Uri.of("realm1"),
                scenario().variable("reg"),
                scenario().variable("B"),
                null,
                Told.NOTHING,
                false,
                false,
                0,
                Payload.EMPTY),
            scenario().cluster().now());
    play("B <- nothing");
  }

  @Test
  void ofTwoThatRegisteredDuringASplitTheFirstStays() {
    play(
        """
        A joins
        B joins
        C joins
        node 1 loses node 2
        B -> [64, 1, {}, 'com.proc']
        B <- [65, 1, $first]
        after 10 ms
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $second]
        node 1 finds node 2
        A <- [67, 0, {'registration': $second, 'reason': *}]
        B <- nothing
        A -> [48, 2, {}, 'com.proc']
        B <- [68, 1, $first, {}]
        B -> [70, 1, {}]
        A <- [50, 2, {}]
        C -> [48, 1, {}, 'com.proc']
        B <- [68, 2, $first, {}]
        B -> [70, 2, {}]
        C <- [50, 1, {}]
        A -> [66, 3, $second]
        A <- [8, 66, 3, {}, 'wamp.error.no_such_registration', ...]
        B -> [66, 2, $first]
        B <- [67, 2]
        C -> [48, 2, {}, 'com.proc']
        C <- [8, 48, 2, {}, 'wamp.error.no_such_procedure', ...]
        """);
  }

  @Test
  void loserOfASplitThatDoesNotKnowOfRevocationIsNotTold() {
    play(
        """
        A joins realm1 without registration_revocation
        B joins
        node 1 loses node 2
        B -> [64, 1, {}, 'com.proc']
        B <- [65, 1, $first]
        after 10 ms
        A -> [64, 1, {}, 'com.proc']
        A <- [65, 1, $second]
        node 1 finds node 2
        A <- nothing
        A -> [48, 2, {}, 'com.proc']
        B <- [68, 1, $first, {}]
        B -> [70, 1, {}]
        A <- [50, 2, {}]
        """);
  }

  @Test
  void calleesOfBothSidesOfASplitShareARegistrationUnderTheirOwnIds() {
    play(
        """
        A joins
        B joins
        node 1 loses node 2
        A -> [64, 1, {'invoke': 'roundrobin'}, 'com.proc']
        A <- [65, 1, $a]
        after 10 ms
        B -> [64, 1, {'invoke': 'roundrobin'}, 'com.proc']
        B <- [65, 1, $b]
        node 1 finds node 2
        C joins
        C -> [48, 1, {}, 'com.proc']
        A <- [68, 1, $a, {}]
        C -> [48, 2, {}, 'com.proc']
        B <- [68, 1, $b, {}]
        A -> [70, 1, {}, ['a']]
        C <- [50, 1, {}, ['a']]
        B -> [70, 1, {}, ['b']]
        C <- [50, 2, {}, ['b']]
        A -> [48, 2, {}, 'wamp.registration.get', [$a]]
        A <- [50, 2, {}, [{'id': $a, 'uri': 'com.proc', ...}]]
        B -> [48, 2, {}, 'wamp.registration.get', [$a]]
        B <- [50, 2, {}, [{'id': $a, 'uri': 'com.proc', ...}]]
        B -> [66, 3, $b]
        B <- [67, 3]
        """);
    assertThat(scenario().variable("a")).isNotEqualTo(scenario().variable("b"));
  }

  @Test
  void nodesThatMadeTheirIdsWithOtherKeysUnderstandEachOther() {
    scenario().cluster().network().setKey(0, new byte[] {1});
    play(
        """
        A joins
        B joins
        A -> [32, 1, {}, 'com.topic']
        A <- [33, 1, $a]
        B -> [32, 1, {}, 'com.topic']
        B <- [33, 1, $b]
        A -> [16, 2, {'exclude_me': false}, 'com.topic', [1]]
        A <- [36, $a, $pub, {}, [1]]
        B <- [36, $b, $pub, {}, [1]]
        A -> [64, 3, {}, 'com.proc']
        A <- [65, 3, $reg]
        B -> [48, 2, {}, 'com.proc']
        A <- [68, 1, $reg, {}]
        A -> [70, 1, {}]
        B <- [50, 2, {}]
        B -> [34, 3, $b]
        B <- [35, 3]
        A -> [34, 4, $a]
        A <- [35, 4]
        """);
    assertThat(scenario().variable("a")).isNotEqualTo(scenario().variable("b"));
  }

  @Test
  void sessionsOfNodesThatShareATagAreFound() {
    scenario().cluster().network().setTag(1, 0);
    play(
        """
        A joins realm1 as al/user
        B joins realm1 as bo/user
        C joins
        D connects
        E joins realm1 as ed/user
        A -> [48, 1, {}, 'wamp.session.get', [$E]]
        A <- [50, 1, {}, [{'session': $E, 'authid': 'ed', ...}]]
        A -> [48, 2, {}, 'wamp.session.get', [$B]]
        A <- [50, 2, {}, [{'session': $B, 'authid': 'bo', ...}]]
        A -> [48, 3, {}, 'wamp.session.get', [$A]]
        A <- [50, 3, {}, [{'session': $A, 'authid': 'al', ...}]]
        B -> [48, 1, {}, 'wamp.session.kill', [$A]]
        B <- [50, 1, {}]
        A <- [6, {}, 'wamp.close.killed']
        B -> [48, 2, {}, 'wamp.session.get', [$A]]
        B <- [8, 48, 2, {}, 'wamp.error.no_such_session', ...]
        """);
  }

  // ------------------------------------------------------------------ nodes that do not serve

  @Test
  void nodeThatDrainsTakesNoNewCallsAndEndsThoseItHas() {
    play(
        OPEN_CALL
            + """
            node 2 drains
            A -> [48, 2, {}, 'com.proc']
            A <- [8, 48, 2, {}, 'wamp.error.no_available_callee', ...]
            B -> [70, 1, {}, ['done']]
            A <- [50, 1, {}, ['done']]
            """);
  }

  @Test
  void theErrorAndTheAdviceNameANodeThatDrains() {
    play(
        OPEN_CALL
            + """
            node 2 drains
            A -> [48, 2, {}, 'com.proc']
            A <- [8, 48, 2, {}, *, ["every callee's node is stopping or unreachable"], ...]
            """);

    Fate fate = Fate.of(WampUris.NO_AVAILABLE_CALLEE);
    assertThat(fate.text()).contains("a node is stopping");
    assertThat(fate.remedy()).startsWith("if a node was stopping, only retry");
  }

  @Test
  void aNodeThatHasHandedItsEventsOverNamesThatCause() {
    scenario().put(FollowScenarioTest.DURABLE);
    TestHistories.of(scenario()).forEach(TestHistories::handOver);

    play(
        """
        P joins durable
        P -> [16, 1, {'acknowledge': true}, 'com.log']
        P <- [8, 16, 1, {}, *, ['this node is leaving the cluster; connect to another node'], ...]
        """);
  }

  @Test
  void callsGoToTheOthersWhileANodeDrains() {
    play(
        """
        A joins
        B joins
        A -> [64, 1, {'invoke': 'last'}, 'com.proc']
        A <- [65, 1, $reg]
        B -> [64, 1, {'invoke': 'last'}, 'com.proc']
        B <- [65, 1, $reg]
        node 2 drains
        D connects to node 1
        D joins
        D -> [48, 1, {}, 'com.proc']
        A <- [68, 1, $reg, {}]
        A -> [70, 1, {}]
        D <- [50, 1, {}]
        E connects to node 2
        E joins
        E -> [48, 1, {}, 'com.proc']
        B <- [68, 1, $reg, {}]
        B -> [70, 1, {}]
        E <- [50, 1, {}]
        """);
  }

  @Test
  void silentNodeGetsNoNewCallsAndAnswersWhatItHasWhenItIsBack() {
    play(
        OPEN_CALL
            + """
            node 2 freezes
            B => [70, 1, {}, ['done']]
            after 3000 ms
            A -> [48, 2, {}, 'com.proc']
            A <- [8, 48, 2, {}, 'wamp.error.no_available_callee', ...]
            node 2 thaws
            A <- [50, 1, {}, ['done']]
            A -> [48, 3, {}, 'com.proc']
            B <- [68, 2, $reg, {}]
            B -> [70, 2, {}]
            A <- [50, 3, {}]
            """);
  }

  @Test
  void nodeThatDoesNotAnswerIsNamed() {
    play(
        """
        A joins
        B joins
        A -> [48, 1, {}, 'wamp.session.count']
        A <- [50, 1, {}, [2]]
        node 2 freezes
        A -> [48, 2, {}, 'wamp.session.count']
        A -> [48, 3, {}, 'wamp.session.get', [$B]]
        A <- nothing
        after 2100 ms
        A <- [50, 2, {}, [1], {'unreachable': ['N2']}]
        A <- [8, 48, 3, {}, 'wamp.error.network_failure', ...]
        node 2 thaws
        A <- nothing
        A -> [48, 4, {}, 'wamp.session.count']
        A <- [50, 4, {}, [2]]
        """);
  }

  @Test
  void questionEndsWithTheNodeThatWasAsked() {
    play(
        """
        A joins
        B joins
        node 2 freezes
        A -> [48, 1, {}, 'wamp.session.count']
        node 2 dies
        A <- [50, 1, {}, [1], {'unreachable': ['N2']}]
        """);
  }

  @Test
  void itIsKnownWhenANodeThatDrainsHasAnsweredAll() {
    play(OPEN_CALL + "node 2 drains");
    RemoteNode leaving = scenario().cluster().network().seenFrom(0, 1);
    List<String> told = new ArrayList<>();

    scenario().cluster().router(0).router().nodes().draining(leaving, () -> told.add("answered"));
    play("A <- nothing");
    assertThat(told).isEmpty();

    play(
        """
        B -> [70, 1, {}]
        A <- [50, 1, {}]
        """);
    assertThat(told).containsExactly("answered");
  }

  @Test
  void aFlushEndsWhenTheOtherNodeHasTheEarlierEvents() {
    play(
        """
        A joins
        B joins
        B -> [32, 1, {}, 'com.topic']
        B <- [33, 1, $sub]
        node 2 freezes
        A -> [16, 1, {}, 'com.topic']
        """);
    RemoteNode frozen = scenario().cluster().network().seenFrom(0, 1);
    List<String> told = new ArrayList<>();

    scenario().cluster().router(0).router().nodes().flush(frozen, () -> told.add("flushed"));
    play("A <- nothing");
    assertThat(told).isEmpty();

    play(
        """
        node 2 thaws
        B <- [36, $sub, $publication, {}]
        """);
    assertThat(told).containsExactly("flushed");
  }

  @Test
  void whatDoesNotFitIntoTheLinkIsDroppedOrRefused() {
    scenario().cluster().network().setLaneBytes(1000);
    String text = "x".repeat(400);
    play(
        CALLEE_B
            + """
            B -> [32, 2, {}, 'com.topic']
            B <- [33, 2, $sub]
            node 2 ignores node 1
            A -> [16, 1, {'acknowledge': true}, 'com.topic', [1, 'text']]
            A <- [17, 1, *]
            A -> [16, 2, {'acknowledge': true}, 'com.topic', [2, 'text']]
            A <- [17, 2, *]
            A -> [16, 3, {'acknowledge': true}, 'com.topic', [3, 'text']]
            A <- [17, 3, *]
            A -> [48, 4, {}, 'com.proc', ['text']]
            A <- [8, 48, 4, {}, 'wamp.error.unavailable', ...]
            B <- nothing
            node 2 hears node 1
            B <- [36, $sub, *, {}, [1, *]]
            B <- [36, $sub, *, {}, [2, *]]
            A -> [48, 5, {}, 'com.proc', ['text']]
            B <- [68, 1, $reg, {}, [*]]
            B -> [70, 1, {}]
            A <- [50, 5, {}]
            """
                .replace("text", text));
    assertThat(scenario().cluster().count(Counter.EVENTS_DROPPED_LINK)).isEqualTo(1);
  }

  private static final String SUBSCRIBER_B =
      """
      A joins
      B joins
      B -> [32, 1, {}, 'com.topic']
      B <- [33, 1, $sub]
      node 2 ignores node 1
      """;

  /** Brings an event in on node 1, and returns what is told of it in time. */
  private List<List<Uri>> bringIn(Object argument) {
    List<List<Uri>> told = new ArrayList<>();
    IngressEvent event =
        new IngressEvent(Uri.of("com.topic"), Payload.of(argument), PublishOptions.DEFAULT);
    scenario()
        .router()
        .router()
        .client()
        .publish(Uri.of("realm1"), 0, List.of(event), Duration.ofSeconds(10), told::add);
    scenario().cluster().run();
    return told;
  }

  @Test
  void whatAnotherSystemBringsInIsRefusedAndNotLostWhenItDoesNotFitIntoTheLink() {
    scenario().cluster().network().setLaneBytes(1000);
    play(SUBSCRIBER_B);

    List<List<Uri>> first = bringIn("x".repeat(600));
    List<List<Uri>> second = bringIn(2);

    assertThat(first).isEmpty();
    assertThat(second).containsExactly(List.of(WampUris.UNAVAILABLE));
    play(
        """
        node 2 hears node 1
        B <- [36, $sub, *, {}, [*]]
        B <- nothing
        """);
    assertThat(first).hasSize(1);
    bringIn(2);
    play("B <- [36, $sub, *, {}, [2]]");
  }

  @Test
  void whatAnotherSystemBringsInDoesNotWaitForANodeThatIsLost() {
    play(SUBSCRIBER_B);
    List<List<Uri>> told = bringIn(1);
    assertThat(told).isEmpty();

    play("node 2 dies");

    assertThat(told).hasSize(1);
  }
}
