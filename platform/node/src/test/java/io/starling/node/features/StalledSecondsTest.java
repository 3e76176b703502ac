package io.starling.node.features;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StalledSecondsTest {

  @ParameterizedTest
  @CsvSource({"1000, 0, 30", "20, 0, 31", "5, 0, 38", "2, 0, ", "5, 20, ", "25, 60, "})
  void onlyADiskThatIsMostlyStalledReachesTheLimit(int sync, int pause, Integer expected) {
    StalledSeconds stalled = new StalledSeconds(30);
    Integer reached = null;

    for (int second = 0; second < 600 && reached == null; second++) {
      int phase = second % (sync + pause);
      stalled.tick(phase < sync ? phase : 0);
      reached = stalled.reach(30) ? second : null;
    }

    assertThat(reached).isEqualTo(expected);
  }
}
