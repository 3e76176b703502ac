package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link LogSimulation} for {@code -Dseeds} seeds from {@code -Dseed} on. */
class LogSimulationTest {

  @Test
  @Sweep
  void confirmedEntriesSurviveAndKeepTheirNumbers() {
    Seeds.sweep(8, seed -> new LogSimulation(seed).run());
  }

  @Test
  @Sweep
  void confirmedEntriesSurviveIfTheyGoToTheirReplicaFirst() {
    Seeds.sweep(4, seed -> new LogSimulation(seed).withReplicaFirst().run());
  }

  @ParameterizedTest
  @EnumSource
  @Sweep
  void confirmedEntriesSurviveInZones(ZoneRule rule) {
    List<String> zones = List.of("a", "b", "a", "c");

    Seeds.sweep(2, seed -> new LogSimulation(seed, rule, zones).run());
  }

  @ParameterizedTest
  @EnumSource
  @Sweep
  void confirmedEntriesSurviveBehindBacklogs(ZoneRule rule) {
    List<String> zones = List.of("a", "b", "a", "c");

    Seeds.sweep(2, seed -> new LogSimulation(seed, rule, zones).withBacklogs().run());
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
