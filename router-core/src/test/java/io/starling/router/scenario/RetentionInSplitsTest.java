package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Retained events of nodes that lose each other, die and start: in the end all have the same. */
@FullTier
class RetentionInSplitsTest {

  private static final int NODES = 3;
  private static final int STEPS = 25;

  @Test
  void allNodesEndWithTheSameRetainedEvents() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 20; i++) {
            run(random);
          }
        });
  }

  private static void run(RandomGenerator random) {
    try (Scenario scenario = new Scenario(Topology.THREE_NODES_ENCODED, Limits.DEFAULT)) {
      List<String> played = new ArrayList<>();
      for (int i = 0; i < STEPS; i++) {
        String step = step(random, i);
        played.add(step);
        scenario.play(step + "\nafter 1 ms");
      }
      scenario.cluster().network().repair();
      scenario.play("after 3000 ms");
      scenario.cluster().network().compare();
      scenario.play("after 3000 ms");
      List<List<String>> found = new ArrayList<>();
      for (int node = 1; node <= NODES; node++) {
        found.add(read(scenario, node));
      }
      assertThat(found).as(String.join("\n", played)).allMatch(found.getFirst()::equals);
    }
  }

  private static String step(RandomGenerator random, int number) {
    int node = 1 + random.nextInt(NODES);
    int other = 1 + (node + random.nextInt(NODES - 1)) % NODES;
    String client = "P" + number;
    String joins = client + " connects to node " + node + "\n" + client + " joins\n";
    return switch (random.nextInt(10)) {
      case 0 -> "node " + node + " loses node " + other;
      case 1 -> "node " + node + " finds node " + other;
      case 2 -> "node " + node + " dies\nnode " + node + " starts";
      case 3 ->
          joins
              + client
              + " => [48, 1, {}, 'starling.retained.clear', ['com.t"
              + random.nextInt(3)
              + "']]\nafter 3000 ms\n"
              + client
              + " <- [50, 1, ...]";
      default ->
          joins
              + client
              + " -> [16, 1, {'retain': true}, 'com.t"
              + random.nextInt(3)
              + "', ["
              + number
              + "]]";
    };
  }

  /** The payloads and topics that a new subscriber of a node gets. */
  private static List<String> read(Scenario scenario, int node) {
    String client = "R" + node;
    scenario.play(
        """
        R connects to node N
        R joins
        R -> [32, 1, {'match': 'prefix', 'get_retained': true}, 'com.']
        R <- [33, 1, *]
        """
            .replace("R", client)
            .replace("N", String.valueOf(node)));
    List<String> events = new ArrayList<>(scenario.actor(client).unexpected());
    scenario.actor(client).unexpected().clear();
    return events;
  }
}
