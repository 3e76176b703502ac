package io.starling.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.plane.Effects;
import io.starling.cluster.plane.Plane;
import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Links open and close under traffic while other nodes fail: {@code -Dseed=} replays a run, {@code
 * -Dseeds=} has more.
 */
class OnDemandSimulationTest {

  private static final int SEEDS = 4;
  private static final int NODES = 14;
  private static final int THRESHOLD = 6;
  private static final Duration IDLE = Duration.ofSeconds(1);

  /** A message is its number on its link. Some are too large to be relayed. */
  private record Numbered(long number, int size) {}

  /** Checks that each link delivers its messages once and in order. */
  private static final class Counter implements Program, Plane<Numbered> {

    final Map<UUID, Long> sent = new HashMap<>();
    final Map<UUID, Long> received = new HashMap<>();
    final Set<UUID> lost = new HashSet<>();

    void send(UUID node, int size, Effects<Numbered> out) {
      if (sent.containsKey(node)) {
        out.send(node, new Numbered(sent.merge(node, 1L, Long::sum), size));
      }
    }

    @Override
    public void linked(UUID node, long now, Effects<Numbered> out) {
      sent.put(node, 0L);
      received.put(node, 0L);
    }

    @Override
    public void unlinked(UUID node, long now, Effects<Numbered> out) {
      sent.remove(node);
      lost.add(node);
    }

    @Override
    public void received(UUID from, Numbered message, long now, Effects<Numbered> out) {
      assertThat(message.number).isEqualTo(received.merge(from, 1L, Long::sum));
    }

    @Override
    public void woken(long now, Effects<Numbered> out) {}

    @Override
    public List<Plane<?>> planes() {
      return List.of(this);
    }

    @Override
    public void settled() {}

    @Override
    public int sizeOf(Object message) {
      return ((Numbered) message).size;
    }
  }

  private Simulation simulation;
  private List<SimulatedNode> nodes;

  @Test
  @Sweep
  void linksOpenAndCloseWithoutLossThoughPacketsAreLost() {
    forEachSeed(
        random -> {
          simulation.network().setLoss(0.02);
          traffic(20);

          assertThat(simulation.network().traffic().reopenings()).isGreaterThan(NODES);
          assertSettled(nodes);
        });
  }

  @Test
  @Sweep
  void theFailureOfAForwardingNodeEndsNoOtherLink() {
    forEachSeed(
        random -> {
          for (SimulatedNode node : nodes.subList(0, 3)) {
            switch (random.nextInt(3)) {
              case 0 -> node.end(End.KILLED);
              case 1 -> node.end(End.POWER_LOST);
              default -> node.freeze(Duration.ofMillis(random.nextLong(10_000)));
            }
            traffic(random.nextInt(4));
          }
          traffic(8);

          assertSettled(nodes.subList(3, NODES));
        });
  }

  @Test
  @Sweep
  void aPartitionEndsOnlyTheLinksThatCrossIt() {
    forEachSeed(
        random -> {
          int border = random.nextInt(1, NODES);
          for (SimulatedNode one : nodes.subList(0, border)) {
            for (SimulatedNode other : nodes.subList(border, NODES)) {
              simulation.network().cut(one, other);
              simulation.network().cut(other, one);
            }
          }
          traffic(15);

          assertThat(counter(nodes.getFirst()).sent).hasSize(border - 1);
          assertThat(counter(nodes.getLast()).sent).hasSize(NODES - border - 1);
          assertSettled(nodes.subList(0, border));
          assertSettled(nodes.subList(border, NODES));
        });
  }

  @Test
  @Sweep
  void aClusterThatShrinksToTheThresholdReturnsToTheFullMesh() {
    forEachSeed(
        random -> {
          List<SimulatedNode> rest = nodes.subList(0, THRESHOLD + 1);
          for (SimulatedNode node : nodes.subList(THRESHOLD + 1, NODES)) {
            node.end(End.KILLED);
            traffic(random.nextInt(2));
          }
          simulation.run(Duration.ofSeconds(10));

          assertThat(rest).allMatch(node -> simulation.network().connections(node) == THRESHOLD);
          assertSettled(rest);
        });
  }

  private void forEachSeed(Consumer<RandomGenerator> scenario) {
    Seeds.sweep(
        SEEDS,
        seed -> {
          start(seed);
          scenario.accept(simulation.random());
        });
  }

  private void start(long seed) {
    simulation = new Simulation(seed);
    simulation.network().setOnDemand(THRESHOLD, IDLE);
    nodes = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      nodes.add(simulation.add(_ -> new Counter()));
    }
    simulation.run(Duration.ofSeconds(4));
    assertThat(nodes).allMatch(node -> simulation.network().connections(node) <= THRESHOLD);
  }

  /** Sends messages between random nodes, and now and then uses a data connection. */
  private void traffic(int seconds) {
    RandomGenerator random = simulation.random();
    for (int i = 0; i < seconds * 500; i++) {
      SimulatedNode from = nodes.get(random.nextInt(NODES));
      SimulatedNode to = nodes.get(random.nextInt(NODES));
      int size = random.nextInt(100) == 0 ? 20_000 : 100;
      if (random.nextInt(30) == 0) {
        simulation.network().use(from, to);
      }
      from.<Numbered>act(0, out -> counter(from).send(to.identity().id(), size, out));
      simulation.run(Duration.ofMillis(2));
    }
  }

  /** Checks that some nodes kept their links, received everything, and closed idle connections. */
  private void assertSettled(List<SimulatedNode> healthy) {
    simulation.network().setLoss(0);
    simulation.run(Duration.ofSeconds(12));
    for (SimulatedNode from : healthy) {
      assertThat(simulation.network().connections(from)).isLessThanOrEqualTo(THRESHOLD);
      for (SimulatedNode to : healthy) {
        assertThat(counter(from).lost).doesNotContain(to.identity().id());
        assertThat(counter(to).received.get(from.identity().id()))
            .as("messages from %s to %s", from, to)
            .isEqualTo(counter(from).sent.get(to.identity().id()));
      }
    }
  }

  private static Counter counter(SimulatedNode node) {
    return (Counter) node.program();
  }
}
