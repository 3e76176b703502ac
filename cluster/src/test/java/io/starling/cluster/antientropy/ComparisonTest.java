package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.Simulation;
import io.starling.store.Key;
import io.starling.store.StoreCounter;
import io.starling.store.Transaction;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What it costs to know that two nodes have the same, and to find what they have not. */
class ComparisonTest {

  private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

  /** How often two nodes compare themselves in that time. */
  private static final int COMPARISONS = 60;

  private static final int ENTRIES = 500;

  private final Simulation simulation = new Simulation(1);
  private final History history = new History();

  private SimulatedNode addNode() {
    return simulation.add(node -> new DurableProgram(node, history));
  }

  private long received() {
    return simulation.nodes().stream().mapToLong(it -> DurableProgram.of(it).received()).sum();
  }

  private void fill(SimulatedNode node, int entries) {
    Transaction transaction = new Transaction();
    for (int i = 0; i < entries; i++) {
      transaction.put(new Key("r", "user", "user" + i), new byte[100]);
    }
    DurableProgram.of(node).commit(transaction);
  }

  @Test
  void aComparisonWithoutADifferenceCostsAtMost200Bytes() {
    fill(addNode(), 100);
    addNode();
    simulation.run(TEN_MINUTES);
    long before = received();

    simulation.run(TEN_MINUTES);

    assertThat(received() - before).isPositive().isLessThanOrEqualTo(COMPARISONS * 200);
  }

  @Test
  void aDifferenceIsFoundWithoutSendingTheRest() {
    SimulatedNode damaged = addNode();
    fill(damaged, ENTRIES);
    addNode();
    addNode();
    simulation.run(Duration.ofMinutes(1));
    DurableProgram.of(damaged).store().damage(simulation.random());
    long before = received();

    simulation.run(Duration.ofMinutes(1));

    assertThat(DurableProgram.of(damaged).store().count(StoreCounter.HEALED)).isEqualTo(1);
    assertThat(received() - before).isLessThan(20_000);
  }
}
