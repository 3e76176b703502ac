package io.starling.wamp.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.retry.CircuitBreaker.State;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {

  /** The clock overflows during each test. */
  private static final long START = Long.MAX_VALUE - 50;

  private final CircuitBreaker breaker = new CircuitBreaker(2, Duration.ofNanos(100));

  private void open() {
    assertThat(breaker.failed(START)).isFalse();
    assertThat(breaker.failed(START)).isTrue();
  }

  private boolean admits(long elapsed) {
    return breaker.admit(START + elapsed);
  }

  private boolean fail(long elapsed) {
    return breaker.failed(START + elapsed);
  }

  @Test
  void onlyConsecutiveFailuresOpenIt() {
    fail(0);
    breaker.succeeded();
    open();

    assertThat(breaker.state()).isEqualTo(State.OPEN);
    assertThat(admits(99)).isFalse();
  }

  @Test
  void oneProbeIsAdmittedAndItsSuccessClosesIt() {
    open();

    assertThat(admits(100)).isTrue();
    assertThat(breaker.state()).isEqualTo(State.HALF_OPEN);
    assertThat(admits(101)).isFalse();
    breaker.succeeded();
    assertThat(admits(102)).isTrue();
    assertThat(breaker.state()).isEqualTo(State.CLOSED);
  }

  @Test
  void aFailedProbeReopensItForAWholeOpenTime() {
    open();
    admits(100);

    assertThat(fail(150)).isFalse();
    assertThat(admits(249)).isFalse();
    assertThat(admits(250)).isTrue();
  }

  @Test
  void lateFailuresAndAbandonedProbesDoNotDelayTheNextProbe() {
    open();
    fail(99);

    assertThat(admits(100)).isTrue();
    assertThat(admits(200)).isTrue();
  }
}
