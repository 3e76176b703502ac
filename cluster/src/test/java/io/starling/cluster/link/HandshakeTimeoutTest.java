package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HandshakeTimeoutTest {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final HandshakeTimeout timeout = new HandshakeTimeout(Duration.ofSeconds(5));

  @Test
  void stepsThatTimeOutTogetherDoubleItOnce() {
    timeout.expired(5 * SECOND, 0);
    timeout.expired(5 * SECOND, SECOND);

    assertThat(timeout.nanos(SECOND)).isEqualTo(10 * SECOND);
  }

  @Test
  void itGrowsToEightTimesItsValueAndReturnsWhenNothingTimesOut() {
    for (int i = 0; i < 10; i++) {
      timeout.expired(timeout.nanos(0), 0);
    }
    timeout.expired(5 * SECOND, 0);

    assertThat(timeout.nanos(90 * SECOND)).isEqualTo(40 * SECOND);
    assertThat(timeout.nanos(101 * SECOND)).isEqualTo(5 * SECOND);
  }
}
