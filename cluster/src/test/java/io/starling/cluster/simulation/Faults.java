package io.starling.cluster.simulation;

import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.simulation.SimulatedNode.End;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Makes trouble. Which kinds there are is drawn once for a run: some faults show only where others
 * are absent. In half of the runs, idle links close quickly, even in a small cluster.
 */
public final class Faults {

  /** What may happen to nodes and between them. */
  public enum Kind {
    ONE_WAY_CUT,
    CUT,
    SPLIT,
    MENDING,
    LOSS,
    HOSTILE_LINKS,
    KILL,
    POWER_CUT,
    DAMAGED_DISK,
    LOST_DISK,
    START,
    FREEZE,
    WRONG_CLOCK,
    JOIN
  }

  private static final long CLOCK_MAX = Duration.ofMinutes(10).toMillis();

  private final Simulation simulation;
  private final Program.Maker maker;
  private final int nodesMax;
  private final List<Kind> kinds;

  public Faults(Simulation simulation, Program.Maker maker, int nodesMax) {
    this.simulation = simulation;
    this.maker = maker;
    this.nodesMax = nodesMax;
    Set<Kind> drawn = EnumSet.of(Kind.MENDING, Kind.START);
    for (Kind kind : Kind.values()) {
      if (random().nextBoolean()) {
        drawn.add(kind);
      }
    }
    this.kinds = List.copyOf(new ArrayList<>(drawn));
    if (random().nextBoolean()) {
      int threshold = Limits.DEFAULT.ringThreshold();
      simulation.network().setOnDemand(nodesMax > threshold ? threshold : 2, Duration.ofSeconds(1));
    }
  }

  private RandomGenerator random() {
    return simulation.random();
  }

  /** Makes trouble once, and lets some time pass. */
  public void step() {
    SimulatedNode node = any();
    SimulatedNode other = any();
    switch (kinds.get(random().nextInt(kinds.size()))) {
      case ONE_WAY_CUT -> simulation.network().cut(node, other);
      case CUT -> {
        simulation.network().cut(node, other);
        simulation.network().cut(other, node);
      }
      case SPLIT -> split();
      case MENDING -> {
        if (random().nextInt(4) == 0) {
          simulation.network().heal();
        } else {
          simulation.network().mend(node, other);
        }
      }
      case LOSS -> simulation.network().setLoss(random().nextDouble() * 0.3);
      case HOSTILE_LINKS -> simulation.network().setHostile(random().nextDouble() * 0.5);
      case KILL -> node.end(End.KILLED);
      case POWER_CUT -> node.end(End.POWER_LOST);
      case DAMAGED_DISK -> node.end(End.DISK_DAMAGED);
      case LOST_DISK -> node.end(End.DISK_LOST);
      case START -> {
        if (!node.isRetired()) {
          node.start();
        }
      }
      case FREEZE -> node.freeze(Duration.ofMillis(random().nextLong(1, 10_000)));
      case WRONG_CLOCK -> node.setClock(random().nextLong(-CLOCK_MAX, CLOCK_MAX));
      case JOIN -> {
        if (simulation.nodes().size() < nodesMax) {
          simulation.add(maker);
        }
      }
    }
    simulation.run(Duration.ofMillis(random().nextLong(1, 4_000)));
  }

  private void split() {
    int sides = 1 + random().nextInt(simulation.nodes().size());
    List<SimulatedNode> nodes = simulation.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      for (int j = 0; j < nodes.size(); j++) {
        if (i < sides != j < sides) {
          simulation.network().cut(nodes.get(i), nodes.get(j));
        }
      }
    }
  }

  private SimulatedNode any() {
    return simulation.nodes().get(random().nextInt(simulation.nodes().size()));
  }
}
