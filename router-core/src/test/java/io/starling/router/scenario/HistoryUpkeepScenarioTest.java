package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What administration asks the router about histories, wherever their events were published. */
class HistoryUpkeepScenarioTest extends ScenarioTest {

  private static final String THREE =
      """
      A joins history
      B joins history
      C joins history
      A -> [16, 1, {'acknowledge': true}, 'com.log', [1]]
      A <- [17, 1, *]
      after 1000 ms
      B -> [16, 1, {'acknowledge': true}, 'com.log', [2]]
      B <- [17, 1, *]
      after 1000 ms
      C -> [16, 1, {'acknowledge': true}, 'com.pre.x', [3]]
      C <- [17, 1, *]
      """;

  private CallOutcome ask(String procedure, Object... args) {
    List<CallOutcome> outcomes = new ArrayList<>();
    scenario()
        .router()
        .router()
        .client()
        .call(
            Uri.of("history"),
            Uri.of(procedure),
            Payload.of(args),
            Duration.ofSeconds(5),
            outcomes::add);
    scenario().cluster().run();
    if (outcomes.isEmpty()) {
      play("after 3000 ms");
    }
    assertThat(outcomes).hasSize(1);
    return outcomes.getFirst();
  }

  private Map<?, ?> contents(String name) {
    List<?> all = (List<?>) ask("starling.nodes.history_contents").args().getFirst();
    assertThat(all).hasSize(3);
    return all.stream()
        .map(one -> (List<?>) one)
        .filter(one -> name.equals(one.getFirst()))
        .map(one -> (Map<?, ?>) one.getLast())
        .findAny()
        .orElseThrow();
  }

  @Test
  void contentsAreThoseOfAllNodes() {
    play(THREE);

    Map<?, ?> log = contents("exact com.log");
    assertThat(log.get("stored_events")).isEqualTo(2L);
    assertThat((Long) log.get("stored_bytes")).isGreaterThan(100L);
    assertThat((Long) log.get("latest_at") - (Long) log.get("oldest_at")).isEqualTo(1L);
    assertThat(contents("prefix com.pre.").get("stored_events")).isEqualTo(1L);
    assertThat(contents("wildcard com..wild"))
        .isEqualTo(Map.of("stored_events", 0L, "stored_bytes", 0L));
  }

  @Test
  void aClearedHistoryGoesOnWithTheNextEvent() {
    play(THREE);

    assertThat(ask("starling.nodes.clear_history", "com.log", "exact").args()).containsExactly(2L);

    assertThat(contents("exact com.log").get("stored_events")).isEqualTo(0L);
    assertThat(contents("exact com.log").get("stored_bytes")).isEqualTo(0L);
    assertThat(contents("prefix com.pre.").get("stored_events")).isEqualTo(1L);
    play(
        """
        B -> [16, 2, {'acknowledge': true}, 'com.log', [4]]
        B <- [17, 2, *]
        A -> [48, 2, {}, 'wamp.subscription.lookup', ['com.log']]
        A <- [50, 2, {}, [$log]]
        A -> [48, 3, {}, 'wamp.subscription.get_events', [$log]]
        A <- [50, 3, {}, [[{'args': [4], ...}]]]
        """);
  }

  @Test
  void whatHasNoHistoryHasNothingToForget() {
    play(THREE);

    assertThat(ask("starling.nodes.clear_history", "com.log", "prefix").args()).containsExactly(0L);
    assertThat(ask("starling.nodes.clear_history", "com.log", "best").args()).containsExactly(0L);
    assertThat(contents("exact com.log").get("stored_events")).isEqualTo(2L);
  }

  @Test
  void aNodeThatIsSilentIsNamed() {
    play(THREE);
    if (topology.isCluster()) {
      play("node 2 freezes");
      CallOutcome outcome = ask("starling.nodes.clear_history", "com.log", "exact");
      assertThat(outcome.args()).containsExactly(1L);
      assertThat((List<?>) outcome.kwargs().get("unreachable")).hasSize(1);
    }
  }

  @Test
  void noClientMayAsk() {
    play(
        """
        A joins history
        A -> [48, 1, {}, 'starling.nodes.history_contents']
        A <- [8, 48, 1, {}, 'wamp.error.no_such_procedure', ...]
        A -> [48, 2, {}, 'starling.nodes.clear_history', ['com.log', 'exact']]
        A <- [8, 48, 2, {}, 'wamp.error.no_such_procedure', ...]
        """);
  }
}
