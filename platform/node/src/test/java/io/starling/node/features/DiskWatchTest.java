package io.starling.node.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.report.NodeAnswers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskWatchTest {
  @ParameterizedTest
  @CsvSource({
    "true, true, true, false",
    "false, true, true, true",
    "false, false, true, false",
    "false, true, false, false"
  })
  void aFullNodeYieldsOnlyToAReadyNodeWithRoom(
      boolean hasRoom, boolean otherHasRoom, boolean otherIsReady, boolean yields) {
    DiskWatch other =
        new DiskWatch(() -> otherHasRoom, () -> otherIsReady, () -> NodeAnswers.of("a", hasRoom));
    DiskWatch disk =
        new DiskWatch(() -> hasRoom, () -> true, () -> NodeAnswers.of("b", other.takesClients()));

    disk.check();

    assertThat(disk.turnsClientsAway()).isEqualTo(yields);
  }
}
