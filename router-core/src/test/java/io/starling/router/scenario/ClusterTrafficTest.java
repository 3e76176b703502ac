package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallOutcome;
import io.starling.router.port.Limits;
import io.starling.router.port.NodeMessage;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the messages between all nodes for retained events and for diagnostics. */
class ClusterTrafficTest {

  private final List<NodeMessage> sent = new ArrayList<>();

  private Scenario cluster(int nodes) {
    Scenario scenario = new Scenario(Topology.TWO_NODES, nodes, Limits.DEFAULT);
    scenario.cluster().run();
    for (int node = 0; node < nodes; node++) {
      scenario.cluster().network().distort(node, this::count);
    }
    return scenario;
  }

  private NodeMessage count(NodeMessage message) {
    sent.add(message);
    return message;
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 18})
  @FullTier
  void newRealmFetchesRetainedEventsFromFourNodes(int nodes) {
    try (Scenario scenario = cluster(nodes)) {
      scenario.play("P connects to node 1\nP joins realm1");

      assertThat(sent)
          .filteredOn(
              message ->
                  message instanceof NodeMessage.Asked asked
                      && asked.procedure().text().endsWith(".missing"))
          .hasSize(4 * nodes);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8})
  void retainedEventIsSentOnceToEachNode(int nodes) {
    try (Scenario scenario = cluster(nodes)) {
      scenario.play("P connects to node 1\nP joins realm1");
      sent.clear();

      scenario.play("P -> [16, 1, {'retain': true}, 'com.topic', [1]]");
      scenario.cluster().after(Duration.ofMinutes(10));

      assertThat(sent).hasSize(nodes - 1);
    }
  }

  /** These procedures serve {@code top}, {@code trace}, and the reports that contain alarms. */
  @ParameterizedTest
  @ValueSource(ints = {4, 8})
  void diagnosticsAskEachNodeOnce(int nodes) {
    try (Scenario scenario = cluster(nodes)) {
      scenario.play("P connects to node 1\nP joins realm1");
      for (String procedure : List.of("traffic", "nodes.trace", "nodes.report")) {
        sent.clear();
        List<CallOutcome> outcomes = new ArrayList<>();

        scenario
            .router()
            .router()
            .client()
            .call(
                Uri.of("realm1"),
                Uri.of("starling." + procedure),
                Payload.of(List.of(), Map.of("name", "test")),
                Duration.ofSeconds(5),
                outcomes::add);
        scenario.cluster().after(Duration.ofMinutes(10));

        assertThat(outcomes).singleElement().isInstanceOf(CallOutcome.Result.class);
        assertThat(sent).as(procedure).hasSize(2 * (nodes - 1));
      }
    }
  }
}
