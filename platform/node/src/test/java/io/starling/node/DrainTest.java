package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class DrainTest {
  private final List<String> steps = new ArrayList<>();
  private long now;
  private long workEndsBy;
  private long handoverEndsAt;
  private boolean usesItsPace;
  private LongUnaryOperator queuedBytesAtSecond = _ -> 0;
  private long visitNanosPerSession;

  @Test
  void idleSessionsGoAtOnce() {
    int cut = drain(new Sessions(3, 0, 0), Duration.ofSeconds(10));

    assertThat(cut).isZero();
    assertThat(steps)
        .containsExactly(
            "announce", "leave", "goodbye to 3", "end sessions", "hand over data", "close");
    assertThat(now).isZero();
  }

  @Test
  void manySessionsGoInBatches() {
    int cut = drain(new Sessions(2_500, 0, 0), Duration.ofSeconds(10));

    assertThat(cut).isZero();
    assertThat(steps)
        .containsExactly(
            "announce",
            "leave",
            "goodbye to 1000",
            "pause",
            "goodbye to 1000",
            "pause",
            "goodbye to 500",
            "end sessions",
            "hand over data",
            "close");
  }

  @Test
  void visitsOfAllSessionsDoNotSlowTheBatchesOfALargeNode() {
    visitNanosPerSession = 300;

    drain(new Sessions(1_000 * Drain.BATCH, 0, 0), Duration.ofHours(1));

    assertThat(Duration.ofNanos(now)).isLessThan(Drain.PAUSE.multipliedBy(1_300));
  }

  @Test
  void callsInFlightAreWaitedFor() {
    int cut = drain(new Sessions(1, 2, Drain.PAUSE.toNanos() * 3), Duration.ofSeconds(10));

    assertThat(cut).isZero();
    assertThat(steps)
        .containsExactly(
            "announce",
            "leave",
            "goodbye to 1",
            "pause",
            "goodbye to 0",
            "pause",
            "goodbye to 0",
            "pause",
            "goodbye to 2",
            "end sessions",
            "hand over data",
            "close");
  }

  @Test
  void callsThatDoNotEndAreCutOff() {
    int cut = drain(new Sessions(0, 2, Long.MAX_VALUE), Duration.ofSeconds(1));

    assertThat(cut).isEqualTo(2);
    assertThat(now).isEqualTo(Duration.ofSeconds(1).toNanos());
    assertThat(steps).endsWith("close");
  }

  @Test
  void idleSessionsForWhichNoTimeIsLeftAreNoCallsCutOff() {
    int cut = drain(new Sessions(3 * Drain.BATCH, 2, Long.MAX_VALUE), Drain.PAUSE);

    assertThat(cut).isEqualTo(2);
  }

  @Test
  void whoNeverRestsIsRefusedNewCallsInTheSecondHalf() {
    drain(new Sessions(0, 1, Long.MAX_VALUE), Drain.PAUSE.multipliedBy(4));

    assertThat(steps)
        .containsSubsequence("pause", "pause", "refuse calls", "pause", "refuse calls", "close")
        .doesNotContain("refuse calls of those without");
  }

  @Test
  void whoHasNoLongCallsHoldsNobodyUpWhereTheseAreWaitedFor() {
    drain(new Sessions(0, 1, Drain.RESTLESS_MAX.toNanos() * 2), Duration.ofHours(1));

    assertThat(steps).contains("refuse calls of those without").doesNotContain("refuse calls");
  }

  @Test
  void withoutPatienceNothingIsWaitedFor() {
    int cut = drain(new Sessions(1, 2, Long.MAX_VALUE), Duration.ZERO);

    assertThat(cut).isEqualTo(2);
    assertThat(steps).doesNotContain("pause").endsWith("close");
  }

  @Test
  void otherNodesSendCallsUntilTheClientsHaveMoved() {
    handoverEndsAt = Drain.PAUSE.toNanos() * 2;

    drain(new Sessions(1, 0, 0), Duration.ofSeconds(10));

    assertThat(steps).containsSequence("announce", "pause", "pause", "leave", "goodbye to 1");
  }

  @Test
  void clientThatNeverMovesLeavesHalfOfTheTimeForOpenCalls() {
    handoverEndsAt = Long.MAX_VALUE;

    drain(new Sessions(0, 1, Long.MAX_VALUE), Drain.PAUSE.multipliedBy(4));

    assertThat(steps).containsSequence("announce", "pause", "pause", "leave");
    assertThat(now).isEqualTo(Drain.PAUSE.toNanos() * 4);
  }

  @Test
  void clientThatNeverMovesDoesNotUseUpALongTimeout() {
    handoverEndsAt = Long.MAX_VALUE;

    drain(new Sessions(1, 0, 0), Duration.ofHours(1));

    assertThat(now).isEqualTo(Drain.HANDOVER_MAX.toNanos());
    assertThat(workEndsBy).as("features get the rest").isEqualTo(Duration.ofHours(1).toNanos());
  }

  @Test
  void theLastHandoverOfAPacedDrainHasItsOwnTime() {
    usesItsPace = true;
    handoverEndsAt = Long.MAX_VALUE;

    drain(new Sessions(1, 0, 0), Duration.ofMinutes(2));

    assertThat(now).isEqualTo(Duration.ofMinutes(1).plus(Drain.HANDOVER_MAX).toNanos());
    assertThat(workEndsBy).isEqualTo(Duration.ofMinutes(2).toNanos());
  }

  @Test
  void aLeaveTakesNoStepThatCannotBeUndone() {
    new Drain(new Sessions(3, 0, 0), Duration.ofSeconds(10), () -> now).moveClients();

    assertThat(steps).containsExactly("goodbye to 3", "end sessions");
  }

  @Test
  void aNodeThatReadsNothingGetsTheRestOfTheTimeAfterTheLastSession() {
    usesItsPace = true;
    queuedBytesAtSecond = _ -> 100;

    drain(new Sessions(1, 0, 0), Duration.ofMinutes(1));

    assertThat(steps).endsWith("end sessions", "send queued events", "hand over data", "close");
    assertThat(now).isEqualTo(Duration.ofMinutes(1).toNanos());
  }

  @Test
  void queuesThatShrinkAreEmptiedAfterTheDrainTime() {
    queuedBytesAtSecond = second -> 95 - second;

    drain(new Sessions(1, 0, 0), Duration.ofSeconds(4));

    assertThat(now).isEqualTo(Duration.ofSeconds(95).toNanos());
  }

  @Test
  void queuesThatOnlyFluctuateDoNotHoldUpTheStop() {
    queuedBytesAtSecond = second -> second / 10 % 2 == 0 ? 100 : 200;

    drain(new Sessions(1, 0, 0), Duration.ofSeconds(4));

    assertThat(steps).endsWith("hand over data", "close");
    assertThat(now).isEqualTo(Drain.QUEUE_PERIOD.multipliedBy(2).toNanos());
  }

  @Test
  void aLeaveSendsTheEventsOfTheClientsThatItHasMoved() {
    queuedBytesAtSecond = second -> 5 - second;

    new Drain(new Sessions(3, 0, 0), Duration.ofSeconds(10), () -> now).moveClients();

    assertThat(steps).endsWith("end sessions", "send queued events");
  }

  private int drain(Sessions sessions, Duration patience) {
    return new Drain(sessions, patience, () -> now).stopNode();
  }

  private final class Sessions implements Drain.Target {
    private final long callsEndAt;
    private int idle;
    private int inCall;

    Sessions(int idle, int inCall, long callsEndAt) {
      this.idle = idle;
      this.inCall = inCall;
      this.callsEndAt = callsEndAt;
    }

    @Override
    public void announce() {
      steps.add("announce");
    }

    @Override
    public void handOverData() {
      steps.add("hand over data");
    }

    @Override
    public void pace(Duration most) {
      now += usesItsPace ? most.toNanos() : 0;
    }

    @Override
    public int handOver(int most) {
      return now < handoverEndsAt ? 1 : 0;
    }

    @Override
    public void leave() {
      steps.add("leave");
    }

    @Override
    public int partFromIdle(int most) {
      if (now >= callsEndAt) {
        idle += inCall;
        inCall = 0;
      }
      int told = Math.min(most, idle);
      idle -= told;
      steps.add("goodbye to " + told);
      return idle + inCall;
    }

    @Override
    public void comeToRest(boolean evenInCall) {
      now += visitNanosPerSession * (idle + inCall);
      steps.add(evenInCall ? "refuse calls" : "refuse calls of those without");
    }

    @Override
    public int inCall() {
      return inCall;
    }

    @Override
    public void awaitNobody(Duration most) {
      now += most.toNanos();
      steps.add("pause");
    }

    @Override
    public void finishWork(Duration most) {
      workEndsBy = now + most.toNanos();
    }

    @Override
    public void partFromAll() {
      steps.add("end sessions");
    }

    @Override
    public long awaitEmptyQueues(Duration most) {
      long fewest = queuedBytes();
      if (fewest > 0 && !steps.contains("send queued events")) {
        steps.add("send queued events");
      }
      for (int second = 0; second < most.toSeconds() && fewest > 0; second++) {
        now += Duration.ofSeconds(1).toNanos();
        fewest = Math.min(fewest, queuedBytes());
      }
      return fewest;
    }

    private long queuedBytes() {
      return queuedBytesAtSecond.applyAsLong(Duration.ofNanos(now).toSeconds());
    }

    @Override
    public void close() {
      steps.add("close");
    }
  }
}
