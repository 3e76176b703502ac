package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Counts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FarewellTest {

  @ParameterizedTest
  @CsvSource({"true, , 0, 0", "false, 10, 0, 0", "false, 13, 3, 1", "false, , 0, 1"})
  void subscribersAreInformedUnlessAllTenEventsAreKnownToHaveArrived(
      boolean isConfirmed, Long announced, long lost, long notices) {
    FakeCore core = new FakeCore();
    Counts counts = new Counts(1, null);
    Farewell farewell = new Farewell(new LinkedNode(Hellos.of("b", 1), "", false, counts), core);
    if (isConfirmed) {
      farewell.confirmed();
    }
    if (announced != null) {
      farewell.announced(announced);
    }

    farewell.reportLoss(10);

    assertThat(counts.get(ClusterCounter.EVENTS_LOST)).isEqualTo(lost);
    assertThat(core.gapNotices).hasValue(notices);
  }
}
