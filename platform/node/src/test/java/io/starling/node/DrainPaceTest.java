package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrainPaceTest {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final NavigableMap<Long, Integer> departures = new TreeMap<>();
  private long now;
  private int idle;
  private int busy;
  private int inCall;
  private long answerAt = Long.MAX_VALUE;
  private long stallAt = -1;
  private long goneAt = Long.MAX_VALUE;

  @ParameterizedTest
  @CsvSource({"10000, 200", "201, 200", "30, 3"})
  void noSecondHasTwiceTheRate(int clients, int rate) throws InterruptedException {
    idle = clients;

    pace(rate, Duration.ofMinutes(5));

    assertThat(busiestSecond()).isLessThanOrEqualTo(2 * rate);
    assertThat(now).isLessThanOrEqualTo(SECOND * clients / rate + DrainPace.STEP.toNanos());
  }

  @Test
  void aStalledNodeDoesNotCatchUpInOneBurst() throws InterruptedException {
    idle = 10_000;
    stallAt = 3 * SECOND;

    pace(200, Duration.ofMinutes(5));

    assertThat(busiestSecond()).isLessThanOrEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"200, 200, 60", "10000, 0, 60", "10000, 200, 0"})
  void fewClientsOrNoRateOrNoTimeCauseNoWait(int clients, int rate, int seconds)
      throws InterruptedException {
    idle = clients;

    pace(rate, Duration.ofSeconds(seconds));

    assertThat(now).isZero();
  }

  @Test
  void tooManyClientsAreSpreadOverTheTime() throws InterruptedException {
    idle = 10_000;

    pace(200, Duration.ofSeconds(10));

    assertThat(now).isEqualTo(10 * SECOND);
    assertThat(busiestSecond()).isBetween(990, 1_200);
  }

  @Test
  void clientsThatNeverPauseDoNotUseUpTheTime() throws InterruptedException {
    idle = 200;
    busy = 1_000;

    pace(200, Duration.ofHours(1));

    assertThat(now).isEqualTo(SECOND + Drain.RESTLESS_MAX.toNanos());
  }

  @Test
  void clientsThatWaitForASlowCallLeaveAtTheRateAfterwards() throws InterruptedException {
    inCall = 2_000;
    answerAt = 5 * SECOND;

    pace(200, Duration.ofSeconds(30));

    assertThat(inCall).isZero();
    assertThat(busiestSecond()).isLessThanOrEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"200, 3", "201, 30"})
  void onlyManyEndlessCallsUseUpTheTime(int calls, int seconds) throws InterruptedException {
    idle = 200;
    inCall = calls;

    pace(200, Duration.ofSeconds(30));

    assertThat(now).isEqualTo(seconds * SECOND);
  }

  /** A node without sessions does not wait between steps, so they would be a busy loop. */
  @Test
  void thePaceEndsWhenTheRemainingClientsLeaveByThemselves() throws InterruptedException {
    idle = 10_000;
    goneAt = SECOND;

    pace(200, Duration.ofMinutes(5));

    assertThat(now).isEqualTo(SECOND);
  }

  /** The drain then ends the remaining idle sessions at once. */
  private void pace(int rate, Duration time) throws InterruptedException {
    new DrainPace(new Crowd(), rate, () -> now).run(time);
    departures.merge(now, idle, Integer::sum);
  }

  private int busiestSecond() {
    return departures.keySet().stream()
        .map(start -> departures.subMap(start, start + SECOND).values())
        .mapToInt(counts -> counts.stream().mapToInt(Integer::intValue).sum())
        .max()
        .orElseThrow();
  }

  private final class Crowd implements DrainPace.Clients {
    @Override
    public int count() {
      return idle + busy + inCall;
    }

    @Override
    public int inCall() {
      return inCall;
    }

    @Override
    public int sendAway(int most) {
      int departed = Math.min(most, idle);
      idle -= departed;
      departures.put(now, departed);
      return departed;
    }

    @Override
    public void awaitNobody(Duration most) {
      now += now == stallAt ? 5 * SECOND : most.toNanos();
      if (now >= goneAt) {
        idle = 0;
      }
      if (now >= answerAt) {
        idle += inCall;
        inCall = 0;
      }
    }
  }
}
