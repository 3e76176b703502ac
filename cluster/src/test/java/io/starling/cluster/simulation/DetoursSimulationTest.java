package io.starling.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.members.Detours;
import io.starling.cluster.members.Detours.Detour;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Nodes of which some cannot reach each other: {@code -Dseed=} replays a run, {@code -Dseeds=} has
 * more.
 */
class DetoursSimulationTest {

  private static final int SEEDS = 30;
  private static final int STEPS = 30;
  private static final int NODES_MAX = 7;
  private static final long TICK = Duration.ofMillis(500).toNanos();
  private static final Duration QUIET = Duration.ofMinutes(2);

  /** A node that asks others to carry links. */
  private static final class SeekingProgram extends MembersProgram {

    private final SimulatedNode node;
    private final Detours detours;

    SeekingProgram(SimulatedNode node) {
      super(node);
      this.node = node;
      this.detours = new Detours(node.identity().id());
      node.simulation().after(TICK, this::tick);
    }

    private void tick() {
      Simulation simulation = node.simulation();
      if (node.program() != this || !node.isRunning()) {
        return;
      }
      if (!node.isFrozen()) {
        Map<UUID, SimulatedNode> running =
            simulation.running().stream()
                .collect(Collectors.toMap(each -> each.identity().id(), Function.identity()));
        Set<UUID> carriers =
            running.values().stream()
                .filter(other -> simulation.network().isLinkedStraight(node, other))
                .map(other -> other.identity().id())
                .collect(Collectors.toSet());
        for (Detour detour :
            detours.due(membership().table(), carriers, Set.of(), simulation.now())) {
          if (running.containsKey(detour.to())) {
            simulation.network().carry(node, running.get(detour.to()), running.get(detour.by()));
          }
        }
      }
      simulation.after(TICK, this::tick);
    }
  }

  @Test
  @Sweep
  void whoHasACommonNeighbourIsLinked() {
    Seeds.sweep(SEEDS, seed -> trouble(seed));
  }

  @Test
  void aCarrierBehindAnUnnoticedCutIsNotTheOnlyOneTried() {
    trouble(3018110604L);
  }

  private static void trouble(long seed) {
    Simulation simulation = new Simulation(seed);
    int size = 3 + simulation.random().nextInt(NODES_MAX - 2);
    for (int i = 0; i < size; i++) {
      simulation.add(SeekingProgram::new);
    }
    Faults faults = new Faults(simulation, SeekingProgram::new, NODES_MAX);
    for (int i = 0; i < STEPS; i++) {
      faults.step();
    }
    simulation.calm();
    cutSome(simulation);
    simulation.run(QUIET);
    checkLinks(simulation);
  }

  private static void cutSome(Simulation simulation) {
    List<SimulatedNode> nodes = simulation.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      SimulatedNode one = nodes.get(simulation.random().nextInt(nodes.size()));
      SimulatedNode other = nodes.get(simulation.random().nextInt(nodes.size()));
      if (one != other) {
        simulation.network().cut(one, other);
      }
    }
  }

  private static void checkLinks(Simulation simulation) {
    Network network = simulation.network();
    for (SimulatedNode one : simulation.running()) {
      for (SimulatedNode other : simulation.running()) {
        boolean haveNeighbour =
            simulation.running().stream().anyMatch(by -> network.canCarry(one, other, by));
        if (one != other && haveNeighbour) {
          assertThat(network.isLinked(one, other)).as("%s and %s are linked", one, other).isTrue();
          assertThat(MembersProgram.of(one).table().get(one.identity().id()).missing())
              .doesNotContain(other.identity().id());
        }
      }
    }
  }
}
