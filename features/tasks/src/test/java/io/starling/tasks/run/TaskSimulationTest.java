package io.starling.tasks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** {@code -Dseeds=N} runs more seeds, and {@code -Dseed=N} sets the first. */
@Sweep
class TaskSimulationTest {

  private static final int SEEDS = 100;

  @Test
  void everyAcknowledgedTaskEndsAndAllNodesAgreeOnItsOutcome() {
    Set<TaskSimulation.Case> reached = EnumSet.noneOf(TaskSimulation.Case.class);
    Seeds.sweep(SEEDS, seed -> new TaskSimulation(seed, reached).run());
    if (Seeds.isWholeSweep(SEEDS)) {
      assertThat(reached).containsExactlyInAnyOrder(TaskSimulation.Case.values());
    }
  }
}
