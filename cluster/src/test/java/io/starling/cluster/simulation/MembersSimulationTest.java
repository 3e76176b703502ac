package io.starling.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.members.Member.Life;
import io.starling.cluster.members.MemberTable;
import io.starling.cluster.members.Membership;
import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The members of a cluster in trouble: {@code -Dseed=} replays a run, {@code -Dseeds=} has more.
 */
class MembersSimulationTest {

  private static final int SEEDS = 30;
  private static final int STEPS = 60;
  private static final int NODES_MAX = 9;
  private static final Duration QUIET = Duration.ofMinutes(1);

  @Test
  @Sweep
  void allKnowTheSameWhenTheTroubleIsOver() {
    Seeds.sweep(SEEDS, seed -> trouble(seed));
  }

  @Test
  void aSeedGivesTheSameRun() {
    for (long seed = 0; seed < 20; seed++) {
      assertThat(trouble(seed)).isEqualTo(trouble(seed));
    }
  }

  @Test
  void aNodeWithTheDataOfLastWeekJoinsAgain() {
    Simulation simulation = new Simulation(1);
    for (int i = 0; i < 3; i++) {
      simulation.add(MembersProgram::new);
    }
    simulation.run(QUIET);
    SimulatedNode node = simulation.nodes().getFirst();
    Map<String, Object> backup = Map.copyOf(node.kept());
    long starts = node.starts();
    for (int i = 0; i < 5; i++) {
      node.end(End.KILLED);
      node.start();
      simulation.run(QUIET);
    }
    node.end(End.KILLED);
    node.restore(backup, starts);
    node.start();
    simulation.run(QUIET);
    checkEqual(simulation);
  }

  /** The two never meet: each is linked to another node of the cluster. */
  @Test
  void aCopiedDataDirectoryIsFound() {
    Simulation simulation = new Simulation(1);
    for (int i = 0; i < 4; i++) {
      simulation.add(MembersProgram::new);
    }
    simulation.run(QUIET);
    SimulatedNode first = simulation.nodes().get(0);
    SimulatedNode copy = simulation.nodes().get(3);
    copy.end(End.KILLED);
    copy.copy(first);
    simulation.network().cut(first, simulation.nodes().get(1));
    simulation.run(QUIET);
    copy.start();
    simulation.run(QUIET);

    Life ofFirst = MembersProgram.of(first).twin();
    Life ofCopy = MembersProgram.of(copy).twin();
    assertThat(ofFirst).isNotNull();
    assertThat(ofCopy).isNotNull();
    assertThat(ofFirst.process()).isEqualTo(copy.identity().process());
    assertThat(ofFirst.isYoungerThan(ofCopy)).isTrue();
  }

  private static long trouble(long seed) {
    Simulation simulation = new Simulation(seed);
    int size = 2 + simulation.random().nextInt(4);
    for (int i = 0; i < size; i++) {
      simulation.add(MembersProgram::new);
    }
    Faults faults = new Faults(simulation, MembersProgram::new, NODES_MAX);
    for (int i = 0; i < STEPS; i++) {
      faults.step();
      if (simulation.random().nextInt(20) == 0) {
        forgetSomebody(simulation);
      }
    }
    simulation.calm();
    simulation.run(QUIET);
    checkEqual(simulation);
    return simulation.trace();
  }

  /** An operator forgets a node that is down, and never starts it again. */
  private static void forgetSomebody(Simulation simulation) {
    simulation.nodes().stream()
        .filter(node -> !node.isRunning() && !node.isRetired())
        .findFirst()
        .ifPresent(
            gone ->
                simulation.running().stream()
                    .filter(node -> !node.isFrozen())
                    .findFirst()
                    .ifPresent(
                        node -> {
                          gone.retire(End.KILLED);
                          MembersProgram.forget(node, gone.identity().id());
                        }));
  }

  private static void checkEqual(Simulation simulation) {
    Set<UUID> running =
        simulation.running().stream().map(node -> node.identity().id()).collect(Collectors.toSet());
    MemberTable first = MembersProgram.of(simulation.running().getFirst()).table();
    for (SimulatedNode node : simulation.running()) {
      Membership membership = MembersProgram.of(node);
      assertThat(membership.table()).as(node.toString()).isEqualTo(first);
      assertThat(membership.up()).as(node.toString()).isEqualTo(running);
      assertThat(membership.twin()).isNull();
    }
  }
}
