package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.plane.Plane;
import io.starling.cluster.routes.RoutesPlane;
import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.Simulation;
import io.starling.cluster.wire.ControlMessage;
import io.starling.store.Key;
import io.starling.store.Span;
import io.starling.store.Transaction;
import io.starling.store.WireForm;
import io.starling.store.Write;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A cluster in two halves, with changes and new routes on both sides for half an hour: equal soon
 * after they meet again, for little more than what each side was missing. {@code -Dnodes=20
 * -Dchanges=5000 -Droutes=50000} has more of all than the build; {@code -Dseed=} replays a run.
 */
@FullTier
class SplitSimulationTest {

  private static final int NODES = Integer.getInteger("nodes", 6);

  /** On each side. */
  private static final int CHANGES = Integer.getInteger("changes", 300);

  private static final int ROUTES = Integer.getInteger("routes", 3_000);

  private static final Duration SPLIT = Duration.ofMinutes(30);
  private static final Duration HEALED = Duration.ofSeconds(10);
  private static final double BYTES_MOST = 1.3;

  /** A node that has the state of administrators and routes. */
  private static final class Both extends DurableProgram {

    private final RoutesPlane routes;

    Both(SimulatedNode node) {
      super(node, new History(), 256 << 10);
      routes = new RoutesPlane(node.identity().id());
    }

    static Both of(SimulatedNode node) {
      return (Both) node.program();
    }

    @Override
    public List<Plane<?>> planes() {
      List<Plane<?>> planes = new ArrayList<>(super.planes());
      planes.add(routes);
      return planes;
    }

    /** Looks at no single entry: other tests do, and here there are too many. */
    @Override
    public void settled() {}

    long allReceived() {
      return received() + routes.received();
    }
  }

  private final long seed = Long.getLong("seed", 1);
  private final Simulation simulation = new Simulation(seed);

  @Test
  void halvesOfAClusterAreEqualSoonAfterTheyMeet() {
    for (int i = 0; i < NODES; i++) {
      simulation.add(Both::new);
    }
    simulation.run(Duration.ofSeconds(5));
    List<SimulatedNode> left = simulation.nodes().subList(0, NODES / 2);
    List<SimulatedNode> right = simulation.nodes().subList(NODES / 2, NODES);
    left.forEach(one -> right.forEach(other -> split(one, other)));
    simulation.run(Duration.ofSeconds(10));
    for (int i = 0; i < CHANGES; i++) {
      change(left, i);
      change(right, CHANGES + i);
      simulation.run(SPLIT.dividedBy(CHANGES));
    }
    addRoutes(left, 0);
    addRoutes(right, ROUTES);
    simulation.run(Duration.ofSeconds(10));
    assertThat(areEqual(left)).as("the left half").isTrue();
    assertThat(areEqual(right)).as("the right half").isTrue();
    assertThat(areEqual(simulation.nodes())).as("both halves").isFalse();
    long missingLeft = bytes(right);
    long missingRight = bytes(left);
    List<Long> before =
        simulation.nodes().stream().map(node -> Both.of(node).allReceived()).toList();

    simulation.network().heal();
    long healed = simulation.now();
    while (!areEqual(simulation.nodes()) && simulation.now() - healed < HEALED.toNanos()) {
      simulation.run(Duration.ofMillis(100));
    }

    double most = 0;
    for (int i = 0; i < NODES; i++) {
      long bytes = Both.of(simulation.nodes().get(i)).allReceived() - before.get(i);
      most = Math.max(most, (double) bytes / (i < NODES / 2 ? missingLeft : missingRight));
    }
    String result =
        "%d nodes, %d changes and %d routes on each side (seed %d): equal after %d ms, for at most %.2f times the bytes that a node was missing"
            .formatted(NODES, CHANGES, ROUTES, seed, (simulation.now() - healed) / 1_000_000, most);
    System.getLogger(SplitSimulationTest.class.getName()).log(System.Logger.Level.INFO, result);
    assertThat(areEqual(simulation.nodes())).as(result).isTrue();
    assertThat(most).as(result).isLessThanOrEqualTo(BYTES_MOST);
  }

  private void split(SimulatedNode one, SimulatedNode other) {
    simulation.network().cut(one, other);
    simulation.network().cut(other, one);
  }

  private void change(List<SimulatedNode> side, int number) {
    SimulatedNode node = side.get(simulation.random().nextInt(side.size()));
    byte[] value = new byte[100 + simulation.random().nextInt(200)];
    simulation.random().nextBytes(value);
    Both.of(node).commit(new Transaction().put(new Key("realm1", "user", "user" + number), value));
  }

  private void addRoutes(List<SimulatedNode> side, int from) {
    int each = ROUTES / side.size();
    for (int i = 0; i < side.size(); i++) {
      RoutesPlane routes = Both.of(side.get(i)).routes;
      int first = from + i * each;
      side.get(i).<ControlMessage>act(1, out -> routes.add(first, each, simulation.now(), out));
    }
  }

  /** How many bytes it takes to tell once what a side has. */
  private static long bytes(List<SimulatedNode> side) {
    List<Write> writes = Both.of(side.getFirst()).contents().writes(Span.ALL);
    long bytes = side.stream().mapToLong(node -> Both.of(node).routes.bytes()).sum();
    return bytes + WireForm.of(writes).length;
  }

  private static boolean areEqual(List<SimulatedNode> nodes) {
    Both first = Both.of(nodes.getFirst());
    return nodes.stream()
        .map(Both::of)
        .allMatch(
            node ->
                node.clock().equals(first.clock())
                    && node.contents().hash(Span.ALL) == first.contents().hash(Span.ALL)
                    && node.routes.known().equals(first.routes.known()));
  }
}
