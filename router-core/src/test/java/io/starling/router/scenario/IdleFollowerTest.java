package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.router.port.NodeMessage;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A follower that has caught up sends almost nothing, and still gets events that no one pushes. */
class IdleFollowerTest {

  private int questions;

  private Scenario following(int nodes) {
    Scenario scenario = new Scenario(Topology.TWO_NODES, nodes, Limits.DEFAULT);
    scenario.put(FollowScenarioTest.DURABLE);
    TestHistories.of(scenario);
    scenario.play(
        """
        P connects to node 2
        P joins durable
        R connects to node 1
        R joins durable
        R -> [32, 1, {'x_after': 'earliest'}, 'com.log']
        R <- [33, 1, $log]
        """);
    pass(scenario, 30);
    return scenario;
  }

  private static void pass(Scenario scenario, int seconds) {
    for (int i = 0; i < seconds; i++) {
      scenario.cluster().after(Duration.ofSeconds(1));
    }
  }

  private int idleQuestions(int nodes) {
    try (Scenario scenario = following(nodes)) {
      questions = 0;
      scenario.cluster().network().distort(0, this::count);
      for (int i = 0; i < 200; i++) {
        scenario.cluster().after(Duration.ofSeconds(6));
      }
      return questions;
    }
  }

  private NodeMessage count(NodeMessage message) {
    questions += message instanceof NodeMessage.Asked ? 1 : 0;
    return message;
  }

  @Test
  void idleTrafficDoesNotGrowWithTheCluster() {
    assertThat(List.of(idleQuestions(4), idleQuestions(12))).allMatch(sent -> sent <= 40);
  }

  /** Publishes an event whose live copy is dropped, because the link has no room. */
  private static void publishUnannounced(Scenario scenario) {
    scenario.cluster().network().setLaneBytes(0);
    scenario.play("P -> [16, 1, {}, 'com.log', ['unannounced']]");
    assertThat(scenario.actor("R").unexpected()).isEmpty();
  }

  private static void assertDelivered(Scenario scenario) {
    assertThat(scenario.actor("R").unexpected()).singleElement().asString().contains("unannounced");
    scenario.actor("R").unexpected().clear();
  }

  @Test
  void eventWhoseLiveCopyIsDroppedArrivesWithinSeconds() {
    try (Scenario scenario = following(3)) {
      publishUnannounced(scenario);

      pass(scenario, 5);

      assertDelivered(scenario);
    }
  }

  @Test
  void readThatANodeDoesNotAnswerIsRepeated() {
    try (Scenario scenario = following(3)) {
      scenario.cluster().network().distort(0, renaming("history_part", "unanswered"));
      publishUnannounced(scenario);
      pass(scenario, 40);
      assertThat(scenario.actor("R").unexpected()).isEmpty();

      scenario.cluster().network().distort(0, UnaryOperator.identity());
      pass(scenario, 6);

      assertDelivered(scenario);
    }
  }

  @Test
  void nodeThatCannotBeWatchedIsPolled() {
    try (Scenario scenario = following(3)) {
      scenario.cluster().network().distort(0, renaming("history_watch", "unknown"));
      scenario.cluster().network().cut(0, 1);
      pass(scenario, 30);
      publishUnannounced(scenario);

      pass(scenario, 6);

      assertDelivered(scenario);
    }
  }

  private static long revisionAfter(Scenario scenario, int seconds) {
    List<OptionalLong> revisions = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      scenario
          .router()
          .router()
          .client()
          .historyRevision(Uri.of("durable"), MatchPolicy.EXACT, Uri.of("com.x"), revisions::add);
      pass(scenario, 1);
    }
    return revisions.getLast().orElseThrow();
  }

  @Test
  void revisionChangesOnlyWithTheHistory() {
    try (Scenario scenario = following(3)) {
      long before = revisionAfter(scenario, 3);
      assertThat(revisionAfter(scenario, 200)).isEqualTo(before);

      scenario.play("P -> [16, 1, {}, 'com.x', [1]]");

      assertThat(revisionAfter(scenario, 3)).isGreaterThan(before);
    }
  }

  private static UnaryOperator<NodeMessage> renaming(String procedure, String name) {
    return message ->
        message instanceof NodeMessage.Asked asked && asked.procedure().text().endsWith(procedure)
            ? new NodeMessage.Asked(asked.question(), asked.realm(), Uri.of(name), Payload.EMPTY)
            : message;
  }
}
