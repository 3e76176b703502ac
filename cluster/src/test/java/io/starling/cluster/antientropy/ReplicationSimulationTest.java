package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.cluster.simulation.Faults;
import io.starling.cluster.simulation.Program;
import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.Simulation;
import io.starling.store.Cell;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.SimulatedStore;
import io.starling.store.Span;
import io.starling.store.StoreCounter;
import io.starling.store.Transaction;
import io.starling.store.disk.SimulatedDisk;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Administration on all nodes of a cluster in trouble: {@code -Dseed=} replays a run, {@code
 * -Dseeds=} has more.
 */
class ReplicationSimulationTest {

  private static final int SEEDS = 10;
  private static final int STEPS = 60;
  private static final int NODES_MAX = 7;
  private static final Duration QUIET = Duration.ofMinutes(1);

  /** Nodes agree on what to forget by comparing what they have, again and again. */
  private static final Duration FORGETTING = Duration.ofMinutes(4);

  private static final List<String> REALMS = List.of("r", "s");
  private static final List<String> TYPES = List.of("user", "grant", DurableProgram.UNSHARED);
  private static final List<String> FIELDS = List.of("", "password", "groups");

  @Test
  @Sweep
  void allNodesHoldTheSameWhenTheTroubleIsOver() {
    Seeds.sweep(
        SEEDS,
        seed ->
            trouble(
                new Simulation(seed), STEPS, 2 + (int) (seed % 4), NODES_MAX, DurableProgram::new));
  }

  @Test
  void removalsAreForgottenThoughSomeNewsOfThemAreLost() {
    trouble(new Simulation(548), STEPS, 2, NODES_MAX, DurableProgram::new);
  }

  @Test
  void nodesGoOnWhenAllWhoKnewWhatIsForgottenAreLost() {
    trouble(new Simulation(1289), STEPS, 3, NODES_MAX, DurableProgram::new);
  }

  @Test
  @LongTier
  void soDoAHundredNodes() {
    trouble(new Simulation(Long.getLong("seed", 1)), 20, 100, 110, DurableProgram::new);
  }

  @Test
  @Sweep
  void whatOthersChangeIsInForceOnNodesWhoseDisksAreFull() {
    Seeds.sweep(SEEDS, ReplicationSimulationTest::fullDisks);
  }

  private static void fullDisks(long seed) {
    Simulation simulation = new Simulation(seed);
    History history = new History();
    Program.Maker maker = node -> new DurableProgram(node, history);
    for (int size = 2 + simulation.random().nextInt(3); size > 0; size--) {
      simulation.add(maker);
    }
    Faults faults = new Faults(simulation, maker, NODES_MAX);
    for (int i = 0; i < STEPS; i++) {
      fillOrEmptyADisk(simulation);
      for (int changes = simulation.random().nextInt(6); changes > 0; changes--) {
        administer(simulation);
      }
      faults.step();
    }
    simulation.calm();
    simulation.run(QUIET);
    checkEqualWhileFull(simulation, history);

    simulation.nodes().forEach(node -> node.disk().limit(Long.MAX_VALUE));
    simulation.run(QUIET);
    checkEqual(simulation, history);
    for (SimulatedNode node : simulation.running()) {
      DurableProgram program = DurableProgram.of(node);
      assertThat(program.kept()).as("on the disk of %s", node).isEqualTo(program.clock());
    }
  }

  /**
   * Nodes accept no changes from a node whose disk lacks removals that they have purged. A full
   * disk can prolong that. A node also passes on only what it has saved, even if the author has
   * lost it. Such nodes may be ahead of the others, but never behind them.
   */
  private static void checkEqualWhileFull(Simulation simulation, History history) {
    Clock saved =
        simulation.running().stream()
            .map(node -> DurableProgram.of(node).kept())
            .reduce(Clock.EMPTY, Clock::join);
    List<SimulatedNode> current =
        simulation.running().stream()
            .filter(node -> saved.covers(DurableProgram.of(node).clock()))
            .filter(node -> DurableProgram.of(node).kept().covers(DurableProgram.of(node).agreed()))
            .toList();
    if (current.isEmpty()) {
      checkEqual(simulation, history);
      return;
    }
    checkEqual(current, history);
    Clock shared = DurableProgram.of(current.getFirst()).clock();
    assertThat(simulation.running())
        .allMatch(node -> DurableProgram.of(node).clock().covers(shared));
  }

  private static void fillOrEmptyADisk(Simulation simulation) {
    RandomGenerator random = simulation.random();
    SimulatedDisk disk = simulation.nodes().get(random.nextInt(simulation.nodes().size())).disk();
    disk.limit(random.nextBoolean() ? disk.used() + random.nextInt(2_000) : Long.MAX_VALUE);
  }

  @Test
  @FullTier
  void aNodeThatNumbersOnFromAnOldDiskIsFound() {
    assertThatThrownBy(
            () -> {
              for (long seed = 0; seed < 1000; seed++) {
                trouble(
                    new Simulation(seed),
                    STEPS,
                    3,
                    NODES_MAX,
                    (node, history) -> new DurableProgram(node, history, node.identity().id()));
              }
            })
        .hasMessageContaining("a dot is given once");
  }

  @Test
  @FullTier
  void removalsThatAreForgottenBeforeAllKnowOfThemAreFound() {
    assertThatThrownBy(
            () -> {
              for (long seed = 0; seed < 1000; seed++) {
                trouble(new Simulation(seed), STEPS, 4, NODES_MAX, Hasty::new);
              }
            })
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void clocksThatRunAheadOfWhatANodeHasAreFound() {
    assertThatThrownBy(
            () -> {
              for (long seed = 0; seed < 1000; seed++) {
                trouble(new Simulation(seed), STEPS, 3, NODES_MAX, Boastful::new);
              }
            })
        .isInstanceOf(AssertionError.class);
  }

  /** A node that says that it has all of another one after the first part of it. */
  private static final class Boastful extends DurableProgram {

    Boastful(SimulatedNode node, History history) {
      super(node, history);
    }

    @Override
    public void merge(Delta part, boolean replaces, Clock complete) {
      super.merge(part, replaces, part.clock());
    }
  }

  /** A node that takes for known to all what it knows itself. */
  private static final class Hasty extends DurableProgram {

    Hasty(SimulatedNode node, History history) {
      super(node, history);
    }

    @Override
    public void settle(Clock all) {
      super.settle(clock());
    }
  }

  @Test
  @Sweep
  void whatIsLostOrChangedInTheMemoryOfANodeIsMendedByTheOthers() {
    Seeds.sweep(SEEDS, ReplicationSimulationTest::damage);
  }

  @Test
  void ofTwoWritesOfOneMomentTheSameHoldsWhenTheyAreMended() {
    damage(1434);
  }

  private static void damage(long seed) {
    Simulation simulation = new Simulation(seed);
    History history = new History();
    for (int size = 3 + simulation.random().nextInt(3); size > 0; size--) {
      simulation.add(node -> new DurableProgram(node, history));
    }
    simulation.run(Duration.ofSeconds(5));
    for (int changes = simulation.random().nextInt(60); changes > 0; changes--) {
      administer(simulation);
    }
    simulation.run(QUIET);
    Map<String, String> before = visible(simulation.nodes().getFirst());
    SimulatedNode node =
        simulation.nodes().get(simulation.random().nextInt(simulation.nodes().size()));
    for (int times = 1 + simulation.random().nextInt(5); times > 0; times--) {
      DurableProgram.of(node).store().damage(simulation.random());
    }

    simulation.run(QUIET);

    for (SimulatedNode each : simulation.nodes()) {
      assertThat(visible(each)).as("%s, %s was damaged", each, node).isEqualTo(before);
    }
  }

  private static Map<String, String> visible(SimulatedNode node) {
    Map<String, String> all = new TreeMap<>();
    DurableProgram.of(node)
        .store()
        .view()
        .entries()
        .filter(entry -> !entry.key().type().equals(DurableProgram.UNSHARED))
        .filter(entry -> !entry.key().type().equals("store"))
        .forEach(
            entry ->
                entry
                    .fields()
                    .forEach(
                        field ->
                            all.put(
                                entry.key() + "." + field,
                                HexFormat.of().formatHex(entry.value(field)))));
    return all;
  }

  private static void trouble(
      Simulation simulation,
      int steps,
      int size,
      int nodesMax,
      BiFunction<SimulatedNode, History, Program> program) {
    History history = new History();
    Program.Maker maker = node -> program.apply(node, history);
    for (int i = 0; i < size; i++) {
      simulation.add(maker);
    }
    Faults faults = new Faults(simulation, maker, nodesMax);
    for (int i = 0; i < steps; i++) {
      for (int changes = simulation.random().nextInt(6); changes > 0; changes--) {
        administer(simulation);
      }
      faults.step();
    }
    simulation.calm();
    simulation.run(QUIET);
    checkEqual(simulation, history);
    if (simulation.nodes().stream().noneMatch(SimulatedNode::isRetired)) {
      simulation.run(FORGETTING);
      assertThat(removals(simulation.running().getFirst(), history))
          .as("removals that stay")
          .isZero();
    }
  }

  /** How many removed entries a node remembers. */
  private static long removals(SimulatedNode node, History history) {
    SimulatedStore store = DurableProgram.of(node).store();
    return history.keys().stream()
        .filter(key -> store.cells(key).stream().anyMatch(Cell::isTombstone))
        .count();
  }

  private static void administer(Simulation simulation) {
    RandomGenerator random = simulation.random();
    List<SimulatedNode> running =
        simulation.running().stream().filter(node -> !node.isFrozen()).toList();
    if (!running.isEmpty()) {
      DurableProgram.of(running.get(random.nextInt(running.size()))).commit(draw(random));
      simulation.run(Duration.ofMillis(random.nextLong(30)));
    }
  }

  private static Transaction draw(RandomGenerator random) {
    Transaction transaction = new Transaction();
    for (int steps = 1 + random.nextInt(3); steps > 0; steps--) {
      Key key =
          new Key(
              REALMS.get(random.nextInt(2)),
              TYPES.get(random.nextInt(3)),
              "id" + random.nextInt(10));
      String field = FIELDS.get(random.nextInt(3));
      switch (random.nextInt(8)) {
        case 0, 1 -> transaction.remove(key);
        case 2 -> transaction.remove(key, field);
        case 3 -> {
          if (random.nextInt(10) == 0) {
            transaction.dropRealm(key.realm());
          }
        }
        default -> {
          byte[] value = new byte[random.nextInt(40)];
          random.nextBytes(value);
          transaction.put(key, field, value);
        }
      }
    }
    return transaction;
  }

  private static void checkEqual(Simulation simulation, History history) {
    checkEqual(simulation.running(), history);
  }

  private static void checkEqual(List<SimulatedNode> nodes, History history) {
    DurableProgram first = DurableProgram.of(nodes.getFirst());
    Clock clock = first.clock();
    for (SimulatedNode node : nodes) {
      DurableProgram program = DurableProgram.of(node);
      assertThat(program.clock()).as(node.toString()).isEqualTo(clock);
      assertThat(program.contents().hash(Span.ALL)).isEqualTo(first.contents().hash(Span.ALL));
      assertThat(program.store().count(StoreCounter.HEALED)).as("clocks tell the truth").isZero();
      for (Key key : history.keys()) {
        int incarnation = program.store().view().incarnation(key.realm());
        assertThat(History.fields(program.store().cells(key)))
            .as("%s of %s", key, node)
            .isEqualTo(history.holding(key, clock, incarnation));
      }
    }
  }
}
