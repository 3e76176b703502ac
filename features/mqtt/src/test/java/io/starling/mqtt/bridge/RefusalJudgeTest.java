package io.starling.mqtt.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.bridge.RefusalJudge.Refused;
import io.starling.mqtt.packet.BrokerReason;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefusalJudgeTest {

  private final List<Long> accepted = new ArrayList<>();
  private final List<Long> failed = new ArrayList<>();
  private long seconds;
  private int refusals;

  /** Sends numbered messages one by one for up to an hour. Each retry waits a second. */
  private void send(int count, int code, LongPredicate isRefused) {
    RefusalJudge judge = new RefusalJudge(() -> seconds * 1_000_000_000);
    TreeSet<Long> open = new TreeSet<>(LongStream.range(0, count).boxed().toList());
    long lastAside = -1;
    while (!open.isEmpty() && seconds < 3600) {
      Long number = open.higher(lastAside);
      if (number == null) {
        judge.resume();
        lastAside = -1;
        seconds++;
      } else if (!isRefused.test(number)) {
        judge.accepted(number);
        accepted.add(number);
        open.remove(number);
        lastAside = -1;
      } else {
        refusals++;
        switch (judge.refused(number, Refused.with(new BrokerReason(code, null, null)))) {
          case STEP_ASIDE -> lastAside = number;
          case RETRY -> {
            lastAside = -1;
            seconds++;
          }
          case FAIL -> {
            judge.forget(number);
            failed.add(number);
            open.remove(number);
          }
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0x80, 0x83, 0x87, 0x97, 0xEE})
  void messagesThatAreAlwaysRefusedFailAndTheOthersKeepTheirOrder(int code) {
    send(8, code, number -> number >= 1 && number <= 3);

    assertThat(failed).containsExactly(1L, 2L, 3L);
    assertThat(accepted).containsExactly(0L, 4L, 5L, 6L, 7L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0x80, 0x89, 0x96, 0x97, 0xEE})
  void nothingFailsWhileEverythingIsRefused(int code) {
    send(100, code, _ -> seconds < 1800);

    assertThat(failed).isEmpty();
    assertThat(accepted).hasSize(100).isSorted();
  }

  @ParameterizedTest
  @ValueSource(ints = {0x83, 0x97})
  void aRateLimitFailsAndReordersNothing(int code) {
    send(500, code, _ -> accepted.size() >= 1 + seconds / 5);

    assertThat(failed).isEmpty();
    assertThat(accepted).hasSize(500).isSorted();
  }

  @Test
  void aSeriesOfInvalidMessagesIsNotRetriedOneByOne() {
    send(1000, 0x83, number -> number < 999);

    assertThat(accepted).containsExactly(999L);
    assertThat(refusals).isLessThan(1100);
  }
}
