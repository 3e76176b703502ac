package io.starling.kit.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.outbox.Outbox.Blocker;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OutboxTest {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Backoff BACKOFF = Backoff.doubling(SECOND, Duration.ofHours(1));

  private long now;
  private final Outbox<Integer, String> outbox =
      new Outbox<>(new Pacing(3, 1, Duration.ofMinutes(1)), () -> now, new Random(1));

  private void add(int messages) {
    for (int i = 1; i <= messages; i++) {
      outbox.add(i, 1, "@" + i);
    }
  }

  private List<Entry<Integer>> sendAll() {
    List<Entry<Integer>> sent = new ArrayList<>();
    for (Entry<Integer> next = outbox.next(); next != null; next = outbox.next()) {
      outbox.send(next);
      sent.add(next);
    }
    return sent;
  }

  private int roundTrip() {
    List<Entry<Integer>> sent = sendAll();
    sent.forEach(outbox::done);
    return sent.size();
  }

  private void pass(Duration time) {
    now += time.toNanos();
  }

  @Test
  void thePositionFollowsTheLastMessageBeforeWhichAllAreDone() {
    outbox.pass("@0");
    add(3);
    List<Entry<Integer>> sent = sendAll();

    outbox.done(sent.get(1));
    assertThat(outbox.position()).isEqualTo("@0");
    outbox.done(sent.get(0));
    assertThat(outbox.position()).isEqualTo("@2");
  }

  @Test
  void aDroppedMessageIsCountedWhenThePositionPassesIt() {
    List<String> counted = new ArrayList<>();
    add(3);
    outbox.gap(() -> counted.add("gap"));
    List<Entry<Integer>> sent = sendAll();

    outbox.drop(sent.get(1), () -> counted.add("second"));
    assertThat(counted).isEmpty();

    outbox.done(sent.get(0));
    assertThat(outbox.position()).isEqualTo("@2");
    assertThat(counted).containsExactly("second");
  }

  @Test
  void aReaderThatOutlivesTheOutboxDoesNotMoveThePosition() {
    outbox.pass("@0");
    outbox.close();

    add(1);
    outbox.pass("@1");

    assertThat(outbox.position()).isEqualTo("@0");
  }

  @Test
  void theWindowDoublesWithEachRoundTripUpToItsMaximum() {
    add(10_000);

    List<Integer> windows = new ArrayList<>();
    for (int i = 0; i < 11; i++) {
      windows.add(roundTrip());
    }

    assertThat(windows).containsExactly(3, 6, 12, 24, 48, 96, 192, 384, 768, 1000, 1000);
  }

  @Test
  void theWindowDoesNotGrowWhileNoMessageWaits() {
    add(3);
    roundTrip();

    add(10);

    assertThat(sendAll()).hasSize(3);
  }

  @Test
  void aRetryWaitsForAllAnswersAndForThePauseOfTheOldestMessage() {
    add(5);
    List<Entry<Integer>> sent = sendAll();
    outbox.retry(sent.get(0), SECOND, "first");
    outbox.retry(sent.get(1), Duration.ofHours(1), "second");
    assertThat(outbox.pause()).isEqualTo(SECOND);

    pass(SECOND);
    assertThat(outbox.next()).isNull();
    outbox.done(sent.get(2));

    assertThat(sendAll()).containsExactly(sent.get(0));
    assertThat(outbox.blocker()).isEqualTo(new Blocker<>(sent.get(0), "first"));
  }

  @Test
  void thePauseGrowsWithEachRefusalAndStartsAgainForTheNextMessage() {
    add(1);
    for (int refusal = 0; refusal < 5; refusal++) {
      pass(outbox.pause());
      outbox.retry(sendAll().getFirst(), BACKOFF, "refused");
    }
    assertThat(outbox.pause()).isBetween(Duration.ofSeconds(8), Duration.ofSeconds(16));

    outbox.done(outbox.blocker().entry());
    add(1);
    outbox.retry(sendAll().getFirst(), BACKOFF, "refused");

    assertThat(outbox.pause()).isBetween(SECOND.dividedBy(2), SECOND);
  }

  @Test
  void backpressurePausesWithoutABlocker() {
    add(1);

    outbox.retry(sendAll().getFirst(), SECOND, null);

    assertThat(outbox.next()).isNull();
    assertThat(outbox.blocker()).isNull();
  }

  @Test
  void growthCanBeDelayed() {
    add(100);

    outbox.delayGrowth(6);

    assertThat(List.of(roundTrip(), roundTrip(), roundTrip(), roundTrip()))
        .containsExactly(3, 3, 3, 6);
  }

  @Test
  void aReceiverIsSilentUntilItAnswersAnyMessage() {
    add(2);
    List<Entry<Integer>> sent = sendAll();

    pass(Duration.ofSeconds(59));
    assertThat(outbox.isSilent()).isFalse();
    pass(Duration.ofSeconds(2));
    assertThat(outbox.isSilent()).isTrue();
    outbox.done(sent.getFirst());
    assertThat(outbox.isSilent()).isFalse();
  }

  @Test
  void idleTimeIsNotSilence() {
    add(1);
    roundTrip();
    pass(Duration.ofHours(1));
    assertThat(outbox.isSilent()).isFalse();

    add(1);
    sendAll();

    assertThat(outbox.isSilent()).isFalse();
  }
}
