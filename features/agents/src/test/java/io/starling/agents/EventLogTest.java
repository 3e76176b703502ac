package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What is kept of the streams of agents. */
class EventLogTest {

  private final KeptEvents all = new KeptEvents(100);
  private final EventLog first = new EventLog("s1", all);
  private final EventLog second = new EventLog("s2", all);

  @Test
  void theOldestStreamIsForgottenWhenAllTakeTooMuch() {
    first.send("x".repeat(60));
    first.end();
    second.send("x".repeat(40));
    assertThat(all.size()).isEqualTo(100);
    assertThat(first.hasAnswerBehind("s1-0")).isTrue();

    second.send("x");

    assertThat(all.size()).isEqualTo(41);
    assertThat(first.hasAnswerBehind("s1-0")).isFalse();
    assertThat(first.hasAnswerBehind("s1-1")).isTrue();
    assertThat(second.hasAnswerBehind("s2-0")).isTrue();
  }

  @Test
  void anEventThatIsTooLongByItselfIsNotKept() {
    first.send("x".repeat(101));
    first.end();

    assertThat(all.size()).isZero();
    assertThat(first.hasAnswerBehind("s1-0")).isFalse();
  }

  @Test
  void theAnswerIsToComeWhileACallGoesOn() {
    first.send("x".repeat(101)); // Progress.

    assertThat(first.hasAnswerBehind("s1-0")).isTrue();
  }

  @Test
  void aStreamThatNobodyAsksForTakesNothing() {
    first.send("x".repeat(60));

    all.remove(first);
    all.remove(first);

    assertThat(all.size()).isZero();
  }

  @Test
  void aStreamKeepsItsLatestMebibyte() {
    KeptEvents roomy = new KeptEvents(Long.MAX_VALUE);
    EventLog stream = new EventLog("s3", roomy);

    for (int i = 0; i < 5; i++) {
      stream.send("x".repeat(1 << 18));
    }

    assertThat(roomy.size()).isEqualTo(1 << 20);
    stream.end();
    assertThat(stream.hasAnswerBehind("s3-0")).isTrue();
  }
}
