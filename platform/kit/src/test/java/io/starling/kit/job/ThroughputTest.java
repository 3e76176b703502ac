package io.starling.kit.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThroughputTest {

  private static final long SECOND = 1_000_000_000;

  @Test
  void onlyTheLastTenSecondsCount() {
    Throughput throughput = new Throughput();
    throughput.sample(0, 0);
    throughput.sample(5000, 5 * SECOND);

    assertThat(throughput.perSecond(5000, 10 * SECOND)).isEqualTo(500.0);
    assertThat(throughput.perSecond(5010, 11 * SECOND)).isEqualTo(1.7);
    assertThat(throughput.perSecond(5010, 16 * SECOND)).isZero();
  }
}
