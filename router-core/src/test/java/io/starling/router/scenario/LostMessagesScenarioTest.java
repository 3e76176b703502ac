package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallOutcome;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * The ways in which messages get lost or are refused. An administrator who asks any node learns the
 * cause: from a trace, and without one afterwards, where it was nobody's wish.
 */
class LostMessagesScenarioTest extends ScenarioTest {

  private static final String LONG = "'" + "x".repeat(600) + "'";

  /** Ann subscribes, or is called; bob publishes, or calls. */
  private static final String SUBSCRIBED =
      """
      A joins realm1 as ann/user
      B joins realm1 as bob/user
      A -> [32, 1, {}, 'com.x']
      A <- [33, 1, $sub]
      """;

  private static final String REGISTERED =
      """
      A joins realm1 as ann/user
      B joins realm1 as bob/user
      A -> [64, 1, {}, 'com.x']
      A <- [65, 1, $reg]
      """;

  // -------------------------------------------------------------------------------- by wish

  @Test
  void nobodyHasSubscribed() {
    assertTraced("no_subscription", "PUBLISH", SUBSCRIBED, "B -> [16, 1, {}, 'com.y']");
  }

  @Test
  void aPublisherDoesNotGetItsOwnEvents() {
    assertTraced("publisher_excluded", "EVENT", SUBSCRIBED, "A -> [16, 2, {}, 'com.x']");
  }

  @Test
  void thePublisherExcludesTheSubscriber() {
    assertTraced("not_listed", "EVENT", SUBSCRIBED, "B -> [16, 1, {'exclude': [$A]}, 'com.x']");
  }

  @Test
  void thePublisherNamesASessionThatDoesNotExist() {
    assertTraced("not_listed", "EVENT", SUBSCRIBED, "B -> [16, 1, {'eligible': [1]}, 'com.x']");
  }

  @Test
  void aDurableHistorySkipsAnEventForCertainSessions() {
    scenario().put(FollowScenarioTest.DURABLE);
    TestHistories.of(scenario());
    play(
        """
        B joins durable
        B -> [16, 1, {'eligible': [1]}, 'com.log']
        B -> [16, 2, {'eligible': [1]}, 'org.plain']
        """);

    assertThat(losses("durable")).singleElement().asString().contains("not_stored", "com.log");
  }

  @Test
  void thePublicationIsARepetition() {
    assertTraced(
        "repeated",
        "PUBLISH",
        SUBSCRIBED,
        """
        B -> [16, 1, {'x_id': 'seven'}, 'com.x']
        A <- [36, ...]
        B -> [16, 2, {'x_id': 'seven'}, 'com.x']
        """);
  }

  // ---------------------------------------------------------------------------------- events

  @Test
  void theSubscriberReadsTooSlowly() {
    begin(limits(SlowReceiverPolicy.DROP));
    play(SUBSCRIBED);
    scenario().client("A").queuedBytes(251);
    assertLost("slow_reader", "EVENT", "ann", "", "B -> [16, 1, {}, 'com.x']");
  }

  @Test
  void theSubscriberIsClosedSinceItReadsTooSlowly() {
    begin(limits(SlowReceiverPolicy.CLOSE));
    play(SUBSCRIBED);
    scenario().client("A").queuedBytes(251);
    assertLost(
        "slow_reader",
        "EVENT",
        "ann",
        "",
        """
        B -> [16, 1, {}, 'com.x']
        A <- [3, ...]
        """);
  }

  @PlayedEncoded
  void theEventIsLongerThanTheSubscriberTakes() {
    play(SUBSCRIBED);
    scenario().client("A").messageBytesMax(512);
    assertLost("too_long", "EVENT", "ann", "", "B -> [16, 1, {}, 'com.x', [%s]]".formatted(LONG));
  }

  @PlayedEncoded
  void theSubscribersSerializerHasNoSuchValue() {
    play(
        """
        B joins realm1 as bob/user
        A joins realm1 as ann/user
        A -> [32, 1, {}, 'com.x']
        A <- [33, 1, $sub]
        """);
    assertLost(
        "not_serializable",
        "EVENT",
        "ann",
        "",
        "B -> [16, 1, {}, 'com.x', [1%s]]".formatted("0".repeat(400)));
  }

  @PlayedInClusters
  void theLinkToTheSubscribersNodeIsFull() {
    play(SUBSCRIBED);
    scenario().cluster().network().setLaneBytes(1000);
    play("node 1 ignores node 2");
    play("B -> [16, 1, {}, 'com.x', [%s]]".formatted(LONG));
    play("B -> [16, 2, {}, 'com.x', [%s]]".formatted(LONG));
    play("B -> [16, 3, {}, 'com.x', [%s]]".formatted(LONG));
    play("node 1 hears node 2");
    play("A <- [36, ...]");
    assertRemembered("link_busy", "EVENT", "bob", "");
  }

  // -------------------------------------------------------------------------------- requests

  @Test
  void thePublisherLacksTheRight() {
    scenario().authorizer().deny("bob PUBLISH com.x EXACT");
    play(SUBSCRIBED);
    assertLost("not_authorized", "PUBLISH", "bob", "may not publish", "B -> [16, 1, {}, 'com.x']");
  }

  @Test
  void theTopicIsReserved() {
    play(SUBSCRIBED);
    assertLost("invalid_uri", "PUBLISH", "bob", "wamp.x", "B -> [16, 1, {}, 'wamp.x']");
  }

  @Test
  void theRealmForbidsDisclosure() {
    play("B joins never as bob/user");
    assertLost(
        "option_disallowed",
        "PUBLISH",
        "bob",
        "does not allow publisher disclosure",
        "B -> [16, 1, {'disclose_me': true}, 'com.x']");
  }

  @Test
  void thePublisherExceedsARate() {
    limited(Quota.MESSAGE_RATE_PER_SESSION, 1);
    play("B joins realm1 as bob/user");
    assertLost(
        "rate_limited",
        "PUBLISH",
        "bob",
        "1 messages per second",
        """
        B -> [16, 1, {}, 'com.x']
        B -> [16, 2, {}, 'com.x']
        """);
  }

  @PlayedEncoded
  void thePayloadIsLargerThanTheLimit() {
    limited(Quota.PAYLOAD_SIZE, 100);
    play("B joins realm1 as bob/user");
    assertLost(
        "payload_size_exceeded",
        "PUBLISH",
        "bob",
        "100 bytes",
        "B -> [16, 1, {}, 'com.x', [%s]]".formatted(LONG));
  }

  @Test
  void theMessageIsMalformed() {
    play("B joins lenient as bob/user");
    assertLost(
        "invalid_argument",
        "ERROR",
        "bob",
        "exclude_me",
        "B -> [16, 1, {'exclude_me': 'no'}, 'com.x']");
  }

  @Test
  void theResultIsMalformed() {
    play(REGISTERED.replace("realm1", "lenient"));
    assertLost(
        "invalid_argument",
        "ERROR",
        "ann",
        "the callee's answer is malformed",
        """
        B -> [48, 1, {}, 'com.x']
        A <- [68, 1, ...]
        A -> [70, 1, {'progress': 'no'}]
        B <- [8, 48, 1, {}, 'wamp.error.runtime_error', ...]
        """);
  }

  @Test
  void theResultExceedsTheRealmsPayloadLimit() {
    assertAnswerIsTooLarge("[70, 1, {}, [%s]]");
  }

  @Test
  void theCalleesErrorExceedsTheRealmsPayloadLimit() {
    assertAnswerIsTooLarge("[8, 68, 1, {}, 'com.error', [%s]]");
  }

  private void assertAnswerIsTooLarge(String answer) {
    limited(Quota.PAYLOAD_SIZE, 100);
    play(REGISTERED);
    assertLost(
        "payload_size_exceeded",
        "ERROR",
        "ann",
        "100",
        """
        B -> [48, 1, {}, 'com.x']
        A <- [68, 1, ...]
        A -> %s
        B <- [8, 48, 1, {}, 'wamp.error.payload_size_exceeded', ...]
        """
            .formatted(answer.formatted(LONG)));
  }

  @Test
  void anErrorWithoutItsOwnCauseIsNotBlamedOnTheRouter() {
    play("B joins realm1 as bob/user");
    assertLost(
        "refused",
        "SUBSCRIBE",
        "bob",
        "history",
        """
        B -> [32, 1, {'x_after': 'now'}, 'com.x']
        B <- [8, 32, 1, {}, 'starling.error.no_such_history', ...]
        """);
  }

  @Test
  void theProcedureIsTaken() {
    play(REGISTERED);
    assertLost(
        "procedure_already_exists",
        "REGISTER",
        "bob",
        "",
        """
        B -> [64, 1, {}, 'com.x']
        B <- [8, 64, 1, ...]
        """);
  }

  @Test
  void theSubscriberLacksTheRight() {
    scenario().authorizer().deny("bob SUBSCRIBE com.x EXACT");
    play("B joins realm1 as bob/user");
    assertLost(
        "not_authorized",
        "SUBSCRIBE",
        "bob",
        "may not subscribe",
        """
        B -> [32, 1, {}, 'com.x']
        B <- [8, 32, 1, ...]
        """);
  }

  // ----------------------------------------------------------------------------------- calls

  private static final String CALLED =
      """
      B -> [48, 1, {}, 'com.x']
      B <- [8, 48, 1, ...]
      """;

  @Test
  void noCalleeHasRegistered() {
    play("B joins realm1 as bob/user");
    assertLost("no_such_procedure", "CALL", "bob", "no callee has registered com.x", CALLED);
  }

  @Test
  void theCallerLacksTheRight() {
    scenario().authorizer().deny("bob CALL com.x EXACT");
    play(REGISTERED);
    assertLost("not_authorized", "CALL", "bob", "may not call com.x", CALLED);
  }

  @Test
  void theCallerHasTooManyCallsOpen() {
    begin(SMALL);
    play(REGISTERED);
    assertLost(
        "limit_exceeded",
        "CALL",
        "bob",
        "2",
        """
        B -> [48, 1, {}, 'com.x']
        A <- [68, 1, ...]
        B -> [48, 2, {}, 'com.x']
        A <- [68, 2, ...]
        B -> [48, 3, {}, 'com.x']
        B <- [8, 48, 3, ...]
        """);
  }

  @Test
  void everyCalleeIsBusy() {
    play(REGISTERED.replace("{}, 'com.x'", "{'concurrency': 1, 'invoke': 'roundrobin'}, 'com.x'"));
    assertLost(
        "unavailable",
        "ERROR",
        "bob",
        "at its concurrency limit",
        """
        B -> [48, 1, {}, 'com.x']
        A <- [68, 1, ...]
        B -> [48, 2, {}, 'com.x']
        B <- [8, 48, 2, ...]
        """);
  }

  @Test
  void theCalleeTakesTooLong() {
    play(REGISTERED);
    assertLost(
        "timeout",
        "ERROR",
        "bob",
        "within the call's time limit",
        """
        B -> [48, 1, {'timeout': 100}, 'com.x']
        A <- [68, 1, ...]
        after 200 ms
        B <- [8, 48, 1, ...]
        A <- [69, 1, ...]
        """);
  }

  @Test
  void theCalleeLeavesBeforeItAnswers() {
    play(REGISTERED);
    assertLost(
        "canceled",
        "ERROR",
        topology.isCluster() ? "N2" : "bob",
        "the callee left",
        """
        B -> [48, 1, {}, 'com.x']
        A <- [68, 1, ...]
        A is lost
        B <- [8, 48, 1, ...]
        """);
  }

  @PlayedInClusters
  void theLinkToTheCalleesNodeIsLost() {
    play(REGISTERED);
    play(
        """
        B -> [48, 1, {}, 'com.x']
        A <- [68, 1, ...]
        node 1 loses node 2
        B <- [8, 48, 1, ...]
        A <- [69, 1, ...]
        node 1 finds node 2
        """);
    assertRemembered("network_failure", "ERROR", "bob", "is no longer reachable");
  }

  @PlayedEncoded
  void theResultIsLongerThanTheCallerTakes() {
    play(REGISTERED);
    scenario().client("B").messageBytesMax(512);
    assertLost(
        "payload_size_exceeded",
        "ERROR",
        "bob",
        "the result exceeds",
        """
        B -> [48, 1, {}, 'com.x']
        A <- [68, 1, ...]
        A -> [70, 1, {}, [%s]]
        B <- [8, 48, 1, ...]
        """
            .formatted(LONG));
    assertThat(losses()).singleElement().extracting(loss -> loss.get("uri")).isEqualTo("com.x");
  }

  @Test
  void theCalleeLacksAFeature() {
    play(
        """
        A joins realm1 as ann/user without payload_passthru_mode
        B joins realm1 as bob/user
        A -> [64, 1, {}, 'com.x']
        A <- [65, 1, $reg]
        """);
    assertLost(
        "feature_not_supported",
        "ERROR",
        "bob",
        "payload_passthru_mode",
        """
        B -> [48, 1, {'ppt_scheme': 'x_custom'}, 'com.x', ['one']]
        B <- [8, 48, 1, ...]
        """);
  }

  // ----------------------------------------------------------------------------- what is told

  @Test
  void aCallIsTracedOnItsWay() {
    play(REGISTERED);
    List<Map<?, ?>> lines =
        traced(
            """
            B -> [48, 1, {}, 'com.x', ['hello']]
            A <- [68, 1, ...]
            A -> [70, 1, {}]
            B <- [50, 1, ...]
            """);
    assertThat(lines)
        .extracting(line -> line.get("type") + " " + line.get("outcome"))
        .contains("CALL received", "INVOCATION delivered", "YIELD received", "RESULT delivered")
        .hasSize(topology.isCluster() ? 5 : 4);
  }

  @Test
  void lossesOfOneKindAreOneEntry() {
    play("B joins realm1 as bob/user");
    for (int i = 1; i <= 300; i++) {
      play("B -> [48, %d, {}, 'com.x']\nB <- [8, 48, %d, ...]".formatted(i, i));
    }
    assertThat(losses()).singleElement().extracting(loss -> loss.get("number")).isEqualTo(300L);
  }

  // --------------------------------------------------------------------------------- helpers

  private void limited(Quota quota, long limit) {
    scenario()
        .put(RealmSettings.strict(Uri.of("realm1")).withQuotas(Quotas.of(Map.of(quota, limit))));
  }

  /** Asserts that a trace names the cause, which is no trouble and so is not remembered. */
  private void assertTraced(String cause, String type, String before, String acts) {
    play(before);
    assertThat(traced(acts))
        .anySatisfy(
            line -> {
              assertThat(line.get("type")).isEqualTo(type);
              assertThat(line.get("outcome")).isEqualTo("lost");
              assertThat(line.get("cause")).isEqualTo(cause);
            });
    assertThat(losses()).isEmpty();
  }

  /** Asserts that a trace names the cause, and that it is remembered. */
  private void assertLost(String cause, String type, String whose, String text, String acts) {
    assertThat(traced(acts))
        .anySatisfy(
            line -> {
              assertThat(line.get("type")).isEqualTo(type);
              assertThat(line.get("cause")).isEqualTo(cause);
            });
    assertRemembered(cause, type, whose, text);
  }

  private void assertRemembered(String cause, String type, String whose, String text) {
    assertThat(losses())
        .anySatisfy(
            loss -> {
              assertThat(loss.get("cause")).isEqualTo(cause);
              assertThat(loss.get("type")).isEqualTo(type);
              assertThat(loss.get("from") + " " + loss.get("to")).contains(whose);
              assertThat((String) loss.get("text")).isNotEmpty().contains(text);
              assertThat((String) loss.get("remedy")).isNotEmpty();
            });
  }

  /** Plays a script, and returns what a trace on all nodes has of it. */
  private List<Map<?, ?>> traced(String acts) {
    Map<String, Object> trace = Map.of("name", "t", "lines", 100L, "payload", true);
    ask("realm1", "starling.nodes.trace", trace);
    play(acts);
    return ask("realm1", "starling.nodes.trace", trace).stream()
        .map(part -> (List<?>) part.getFirst())
        .<Map<?, ?>>flatMap(lines -> lines.stream().map(line -> (Map<?, ?>) line))
        .toList();
  }

  private List<Map<?, ?>> losses() {
    return losses("realm1");
  }

  private List<Map<?, ?>> losses(String realm) {
    return ask(realm, "starling.nodes.losses", Map.of()).stream()
        .<Map<?, ?>>flatMap(part -> part.stream().map(loss -> (Map<?, ?>) loss))
        .toList();
  }

  /** Returns the parts of all nodes in an answer. */
  private List<List<?>> ask(String realm, String procedure, Map<String, Object> kwargs) {
    List<CallOutcome> outcomes = new ArrayList<>();
    scenario()
        .router()
        .router()
        .client()
        .call(
            Uri.of(realm),
            Uri.of(procedure),
            Payload.of(List.of(), kwargs),
            Duration.ofSeconds(5),
            outcomes::add);
    scenario().cluster().run();
    assertThat(outcomes).hasSize(1).first().isInstanceOf(CallOutcome.Result.class);
    List<?> nodes = (List<?>) Objects.requireNonNull(outcomes.getFirst().args().getFirst());
    assertThat(nodes).hasSize(topology.nodes);
    return nodes.stream().<List<?>>map(node -> (List<?>) ((List<?>) node).getLast()).toList();
  }
}
