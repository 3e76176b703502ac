package io.starling.tasks.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** {@code -Dseeds=N} runs more seeds, and {@code -Dseed=N} sets the first. */
class TaskSimulationTest {

  @Test
  void everyAcknowledgedTaskEndsAndAllNodesAgreeOnItsOutcome() {
    long first = Long.getLong("seed", 0);
    long seeds = Long.getLong("seeds", 200);
    Set<TaskSimulation.Case> reached = EnumSet.noneOf(TaskSimulation.Case.class);
    Map<Long, Throwable> failures = new TreeMap<>();
    for (long seed = first; seed < first + seeds && failures.size() < 10; seed++) {
      try {
        new TaskSimulation(seed, reached).run();
      } catch (AssertionError | RuntimeException failure) {
        failures.put(seed, failure);
      }
    }
    if (!failures.isEmpty()) {
      throw new AssertionError("failed seeds: " + failures, failures.values().iterator().next());
    }
    if (seeds >= 100) {
      assertThat(reached).containsExactlyInAnyOrder(TaskSimulation.Case.values());
    }
  }
}
