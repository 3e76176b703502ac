package io.starling.mqtt.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.kit.outbox.Pacing;
import io.starling.mqtt.bridge.RefusalJudge.Refused;
import io.starling.mqtt.packet.BrokerReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefusalJudgeTest {

  private static final Duration ROUND_TRIP = Duration.ofMillis(1);

  private final List<Integer> accepted = new ArrayList<>();
  private final List<Integer> failed = new ArrayList<>();
  private final Random random = new Random(1);
  private Duration time = Duration.ZERO;
  private int refusals;

  /** Sends numbered messages one by one for up to an hour. */
  private void send(int count, int code, IntPredicate isRefused) {
    time = Duration.ZERO;
    Outbox<Integer, Void> outbox =
        new Outbox<>(new Pacing(1, 1, Duration.ofSeconds(30)), () -> time.toNanos(), random);
    RefusalJudge<Integer> judge =
        new RefusalJudge<>(
            outbox,
            (item, problem, pauses) -> outbox.retry(item, pauses, problem),
            false,
            () -> time.toNanos());
    IntStream.range(0, count).forEach(number -> outbox.add(number, 1, null));
    Refused refusal = Refused.with(new BrokerReason(code, null, null));
    while (outbox.size() > 0 && time.toHours() < 1) {
      judge.checkIdle();
      time = time.plus(outbox.pause()).plus(ROUND_TRIP);
      Entry<Integer> item = outbox.next();
      outbox.send(item);
      if (!isRefused.test(item.message())) {
        accepted.add(item.message());
        outbox.done(item);
        judge.accepted(item);
        continue;
      }
      refusals++;
      if (!judge.retries(item, refusal, "refused")) {
        failed.add(item.message());
        judge.forget(item);
        outbox.done(item);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0x80, 0x83, 0x87, 0x97, 0xEE})
  void messagesThatAreAlwaysRefusedFailAndTheOthersKeepTheirOrder(int code) {
    send(8, code, number -> number >= 1 && number <= 3);

    assertThat(failed).containsExactly(1, 2, 3);
    assertThat(accepted).containsExactly(0, 4, 5, 6, 7);
  }

  @ParameterizedTest
  @ValueSource(ints = {0x80, 0x83, 0x89, 0x96, 0x97, 0xEE})
  void nothingFailsWhileEverythingIsRefused(int code) {
    send(2000, code, _ -> time.toMinutes() < 30);

    assertThat(failed).isEmpty();
    assertThat(accepted).hasSize(2000).isSorted();
    assertThat(refusals).as("refusals in 1,800 seconds").isLessThan(9000);
  }

  @Test
  void anOutageRightAfterAnInvalidMessageFailsNothingElse() {
    send(100, 0x83, number -> number == 0 || (number >= 10 && time.toMinutes() < 5));

    assertThat(failed).containsExactly(0);
    assertThat(accepted).hasSize(99).isSorted();
  }

  @Test
  void anInvalidMessageFailsAfterAnOutage() {
    send(100, 0x83, number -> number == 0 || time.toMinutes() < 5);

    assertThat(failed).containsExactly(0);
    assertThat(accepted).hasSize(99);
  }

  @ParameterizedTest
  @ValueSource(ints = {0x83, 0x97})
  void aRateLimitFailsAndReordersNothing(int code) {
    send(300, code, _ -> accepted.size() >= 1 + time.toSeconds() / 5);

    assertThat(failed).isEmpty();
    assertThat(accepted).hasSize(300).isSorted();
  }

  /** Other publishers take most of the room that a full queue gets. No rule can be certain here. */
  @ParameterizedTest
  @ValueSource(doubles = {0.02, 0.1, 0.3})
  void refusalsAtRandomRarelyFailAMessage(double share) {
    for (int run = 0; run < 200; run++) {
      send(50, 0x83, _ -> random.nextDouble() >= share);
    }

    assertThat(failed.size()).isLessThan(accepted.size() / 500);
  }

  @ParameterizedTest
  @ValueSource(ints = {0x80, 0x83, 0x97})
  void aSeriesOfInvalidMessagesIsNotRetriedOneByOne(int code) {
    send(1000, code, number -> number < 999);

    assertThat(accepted).containsExactly(999);
    assertThat(failed).hasSize(999);
    assertThat(time).isLessThan(Duration.ofMinutes(6));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void frequentInvalidMessagesHardlyDelayTheOthers(int period) {
    send(1000, 0x83, number -> number % period == 0);

    assertThat(accepted).hasSize(1000 - 1000 / period).isSorted();
    assertThat(failed).hasSize(1000 / period);
    assertThat(time).isLessThan(Duration.ofMinutes(1));
  }
}
