package io.starling.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.members.Member.Life;
import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.members.MemberTable;
import io.starling.cluster.members.Membership;
import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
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
    Simulation simulation = settled(3);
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

  @Test
  void aPlannedRestartChangesNoOtherRecord() {
    Simulation simulation = settled(20);
    SimulatedNode node = simulation.nodes().getFirst();
    UUID id = node.identity().id();
    Membership observer = MembersProgram.of(simulation.nodes().getLast());
    MemberTable others = observer.table().without(id);

    node.<MemberMessage>act(0, MembersProgram.of(node)::stop);
    simulation.run(Duration.ofSeconds(3));
    checkEqual(simulation); // It is up while it answers its last calls.
    node.end(End.KILLED);
    simulation.run(Duration.ofSeconds(3));
    checkEqual(simulation);
    simulation.run(QUIET);
    node.start();
    simulation.run(QUIET);

    checkEqual(simulation);
    assertThat(observer.table().without(id)).isEqualTo(others);
  }

  @Test
  void aLinkThatDoesNotReturnAfterAPlannedRestartIsReportedByBothEnds() {
    Simulation simulation = settled(3);
    SimulatedNode node = simulation.nodes().getFirst();
    SimulatedNode other = simulation.nodes().getLast();
    MembersProgram.stop(node, Duration.ofSeconds(1));
    simulation.run(QUIET);
    simulation.network().cut(node, other);
    simulation.network().cut(other, node);

    node.start();
    simulation.run(QUIET);

    MemberTable table = MembersProgram.of(other).table();
    assertThat(table.get(other.identity().id()).missing()).containsExactly(node.identity().id());
    assertThat(table.get(node.identity().id()).missing()).containsExactly(other.identity().id());
  }

  @Test
  void aNewNodeDoesNotWaitForAStoppedMember() {
    Simulation simulation = settled(3);
    MembersProgram.stop(simulation.nodes().getFirst(), Duration.ofSeconds(1));
    simulation.run(QUIET);

    simulation.add(MembersProgram::new);
    simulation.run(Duration.ofSeconds(3));

    checkEqual(simulation);
  }

  /** The two never meet: each is linked to another node of the cluster. */
  @Test
  void aCopiedDataDirectoryIsFound() {
    Simulation simulation = settled(4);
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

  private static Simulation settled(int nodes) {
    Simulation simulation = new Simulation(1);
    for (int i = 0; i < nodes; i++) {
      simulation.add(MembersProgram::new);
    }
    simulation.run(QUIET);
    return simulation;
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
      if (simulation.random().nextInt(10) == 0) {
        stopSomebody(simulation);
      }
    }
    simulation.calm();
    simulation.run(QUIET);
    checkEqual(simulation);
    return simulation.trace();
  }

  /** The node may exit before its last record arrives, and may never start again. */
  private static void stopSomebody(Simulation simulation) {
    RandomGenerator random = simulation.random();
    List<SimulatedNode> able = simulation.running().stream().filter(it -> !it.isFrozen()).toList();
    if (able.size() > 1) {
      SimulatedNode node = able.get(random.nextInt(able.size()));
      MembersProgram.stop(node, Duration.ofMillis(1L << random.nextInt(12)));
      if (random.nextInt(4) == 0) {
        node.retire(End.KILLED);
      }
    }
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
