package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.cluster.simulation.Simulation;
import io.starling.cluster.simulation.Traffic;
import io.starling.store.Clock;
import io.starling.store.Key;
import io.starling.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.function.BooleanSupplier;

/** A simulated cluster that reports what each operation costs. */
final class MeteredCluster {

  private static final Duration STEP = Duration.ofMillis(10);

  /** Shorter than the default, because a full mesh is expensive to simulate. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration DEADLINE = Duration.ofSeconds(60);

  /** Traffic is counted for this long after all nodes agree. */
  private static final Duration AFTERMATH = Duration.ofSeconds(1);

  /**
   * The cost of an operation.
   *
   * @param time until all nodes agree on the result
   * @param bytes sent per node, including heartbeats
   */
  record Cost(Duration time, long bytes) {}

  private final Simulation simulation = new Simulation(Long.getLong("seed", 1));
  private final Traffic traffic = simulation.network().traffic();
  private final int size;
  private int changes;

  /** Starts all nodes at once. */
  MeteredCluster(int size) {
    this.size = size;
    simulation.network().setOnDemand(Limits.DEFAULT.ringThreshold(), IDLE_TIMEOUT);
    for (int i = 0; i < size; i++) {
      simulation.add(MeteredNode::new);
    }
    measure("cold start", this::isWhole);
    rest();
  }

  /** Waits until unused links have closed their connections. */
  void rest() {
    simulation.run(IDLE_TIMEOUT.plusSeconds(1));
  }

  /** Returns the highest number of other nodes that one node is connected to. */
  long connections() {
    return connectionsPerNode().getMax();
  }

  private LongSummaryStatistics connectionsPerNode() {
    return simulation.running().stream()
        .mapToLong(simulation.network()::connections)
        .summaryStatistics();
  }

  /** Returns the bytes that a node sends per second. */
  long idle() {
    long end = simulation.now() + Duration.ofSeconds(9).toNanos();
    return measure("10 s idle", () -> simulation.now() >= end).bytes() / 10;
  }

  Cost change() {
    SimulatedNode author = simulation.running().getFirst();
    write(author);
    return measure("administrative change", this::hasEqualData);
  }

  private void write(SimulatedNode node) {
    MeteredNode.of(node)
        .commit(
            new Transaction().put(new Key("realm1", "user", "user" + changes++), new byte[200]));
  }

  /** Ends the first nodes; their ids are random. */
  Cost crash(int nodes, End how) {
    for (SimulatedNode node : simulation.nodes().subList(0, nodes)) {
      MeteredNode.of(node).saveMembers();
      node.end(how);
    }
    return measure(nodes + " " + how, this::isWhole);
  }

  Cost restart() {
    simulation.calm();
    return measure("restart", this::isWhole);
  }

  Cost join() {
    simulation.add(MeteredNode::new);
    return measure("join", () -> isWhole() && hasEqualData());
  }

  /** Cuts some nodes off, and changes data on both sides. */
  Cost partition(int minority) {
    List<SimulatedNode> nodes = simulation.running();
    List<SimulatedNode> few = nodes.subList(0, minority);
    List<SimulatedNode> rest = nodes.subList(minority, nodes.size());
    for (SimulatedNode one : few) {
      for (SimulatedNode other : rest) {
        simulation.network().cut(one, other);
        simulation.network().cut(other, one);
      }
    }
    write(few.getFirst());
    write(rest.getFirst());
    return measure(
        "partition of " + minority, () -> seeOnlyEachOther(few) && seeOnlyEachOther(rest));
  }

  Cost heal() {
    simulation.network().heal();
    return measure("healed partition", () -> isWhole() && hasEqualData());
  }

  private boolean isWhole() {
    return seeOnlyEachOther(simulation.running());
  }

  private static boolean seeOnlyEachOther(List<SimulatedNode> nodes) {
    return nodes.stream()
        .allMatch(it -> MeteredNode.of(it).membership().up().size() == nodes.size());
  }

  private boolean hasEqualData() {
    Clock first = MeteredNode.of(simulation.running().getFirst()).kept();
    return simulation.running().stream().allMatch(it -> MeteredNode.of(it).kept().equals(first));
  }

  private Cost measure(String operation, BooleanSupplier isDone) {
    traffic.reset();
    Duration time = Duration.ZERO;
    while (!isDone.getAsBoolean()) {
      assertThat(time).as(operation).isLessThan(DEADLINE);
      simulation.run(STEP);
      time = time.plus(STEP);
    }
    simulation.run(AFTERMATH);
    System.out.printf(
        Locale.ROOT,
        "%d nodes | %-22s | %5.2f s | %7.1f kB and %5d messages per node | %5.1f reopened and %5.1f"
            + " connected links per node%n",
        size,
        operation,
        time.toMillis() / 1e3,
        traffic.bytes() / 1e3 / size,
        traffic.messages() / size,
        2.0 * traffic.reopenings() / size,
        connectionsPerNode().getAverage());
    return new Cost(time, traffic.bytes() / size);
  }
}
