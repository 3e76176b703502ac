package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link LogSimulation} for {@code -Dseeds} seeds from {@code -Dseed} on. */
class LogSimulationTest {

  @Test
  void confirmedEntriesSurviveAndKeepTheirNumbers() {
    runSeeds(40, LogSimulation::new);
  }

  @ParameterizedTest
  @EnumSource
  void confirmedEntriesSurviveInZones(ZoneRule rule) {
    List<String> zones = List.of("a", "b", "a", "c");

    runSeeds(8, seed -> new LogSimulation(seed, rule, zones));
  }

  private static void runSeeds(int byDefault, LongFunction<LogSimulation> simulation) {
    long first = Long.getLong("seed", 1);
    long seeds = Seeds.count(byDefault);

    for (long seed = first; seed < first + seeds; seed++) {
      try {
        simulation.apply(seed).run();
      } catch (IOException | RuntimeException | AssertionError failure) {
        throw new AssertionError("replay with -Dseed=" + seed + ": " + failure, failure);
      }
    }
  }

  @Test
  void aLinkThatIsReplacedDuringAConfirmationDoesNotStallIt() throws IOException {
    new LogSimulation(96).run();
  }

  @Test
  void aSeedReplaysExactly() throws IOException {
    LogSimulation.Outcome outcome = new LogSimulation(1).run();

    assertThat(outcome.confirmed()).hasSizeGreaterThan(20);
    assertThat(new LogSimulation(1).run()).isEqualTo(outcome);
  }
}
