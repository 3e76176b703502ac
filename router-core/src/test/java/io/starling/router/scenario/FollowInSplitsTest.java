package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Nodes that lose each other, while clients publish on all of them and readers come and go: each
 * reader gets each event once, and those of a publisher in their order.
 */
@FullTier
class FollowInSplitsTest {

  private static final int NODES = 3;
  private static final int STEPS = 60;
  private static final Pattern EVENT = Pattern.compile("\"x_place\":\"([^\"]*)\"},\\[(\\d+)\\]");

  /** A client that keeps the place of the last event. */
  private static final class Reader {

    private final Scenario scenario;
    private final String name;
    private final List<Integer> events = new ArrayList<>();
    private String place = "earliest";
    private int requests;

    Reader(Scenario scenario, int node) {
      this.scenario = scenario;
      this.name = "R" + node;
      scenario.play("%1$s connects to node %2$d\n%1$s joins durable".formatted(name, node));
      begin();
    }

    private void begin() {
      requests++;
      scenario.play(
          """
          %1$s => [32, %2$d, {'x_after': '%3$s'}, 'com.log']
          after 3000 ms
          %1$s <- [33, %2$d, $log]
          """
              .formatted(name, requests, place));
    }

    void comeBack() {
      requests++;
      scenario.play("%1$s => [34, %2$d, $log]\nafter 1 ms".formatted(name, requests));
      Deque<String> got = scenario.actor(name).unexpected();
      String answer = got.removeLast();
      take();
      got.add(answer);
      scenario.play("%1$s <- [35, %2$d]".formatted(name, requests));
      begin();
    }

    void take() {
      Deque<String> got = scenario.actor(name).unexpected();
      while (!got.isEmpty()) {
        Matcher event = EVENT.matcher(got.remove());
        assertThat(event.find()).isTrue();
        place = event.group(1);
        events.add(Integer.valueOf(event.group(2)));
      }
    }
  }

  @Test
  void eachReaderGetsEachEventOnce() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 10; i++) {
            run(random);
          }
        });
  }

  private static void run(RandomGenerator random) {
    try (Scenario scenario = new Scenario(Topology.THREE_NODES_ENCODED, Limits.DEFAULT)) {
      scenario.put(FollowScenarioTest.DURABLE);
      TestHistories.of(scenario);
      List<Reader> readers =
          IntStream.rangeClosed(1, NODES).mapToObj(node -> new Reader(scenario, node)).toList();
      for (int node = 1; node <= NODES; node++) {
        scenario.play("P%1$d connects to node %1$d\nP%1$d joins durable".formatted(node));
      }
      List<String> played = new ArrayList<>();
      int[] published = new int[NODES + 1];
      for (int i = 0; i < STEPS; i++) {
        int node = 1 + random.nextInt(NODES);
        int other = 1 + (node + random.nextInt(NODES - 1)) % NODES;
        String step =
            switch (random.nextInt(10)) {
              case 0 -> "node " + node + " loses node " + other;
              case 1, 2 -> "node " + node + " finds node " + other;
              case 3 -> "";
              default ->
                  "P%1$d -> [16, %2$d, {}, 'com.log', [%1$d%3$03d]]"
                      .formatted(node, ++published[node], published[node]);
            };
        played.add(step);
        if (step.isEmpty()) {
          readers.get(node - 1).comeBack();
        }
        scenario.play(step + "\nafter " + random.nextInt(3) + " ms");
      }
      scenario.cluster().network().repair();
      scenario.play("after 3000 ms\nafter 6000 ms\nafter 6000 ms");
      for (Reader reader : readers) {
        reader.take();
        for (int node = 1; node <= NODES; node++) {
          int publisher = node;
          assertThat(reader.events.stream().filter(event -> event / 1_000 == publisher))
              .as(reader.name + String.join("\n", played))
              .containsExactlyElementsOf(
                  IntStream.rangeClosed(1, published[node])
                      .mapToObj(number -> publisher * 1_000 + number)
                      .toList());
        }
      }
    }
  }
}
