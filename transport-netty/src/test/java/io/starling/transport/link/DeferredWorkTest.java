package io.starling.transport.link;

import static io.starling.transport.link.DeferredWork.OTHER_WORK_FACTOR;
import static io.starling.transport.link.DeferredWork.TURN_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeferredWorkTest {

  private static final int TASKS_PER_TURN = 4;

  private final Deque<Runnable> turns = new ArrayDeque<>();
  private final List<Integer> finished = new ArrayList<>();
  private long now;
  private final DeferredWork work = new DeferredWork(turns::add, () -> now);

  private Runnable task(int number) {
    return () -> {
      now += TURN_NANOS / TASKS_PER_TURN;
      finished.add(number);
    };
  }

  private void addTasks(int count) {
    IntStream.range(0, count).forEach(number -> work.add(task(number)));
  }

  /** Returns how many tasks the next turn runs, after the loop has done other work. */
  private int turnAfter(long otherWorkNanos) {
    assertThat(turns).hasSize(1);
    int before = finished.size();
    now += otherWorkNanos;
    turns.remove().run();
    return finished.size() - before;
  }

  @Test
  void aBurstRunsInOrderInShortTurns() {
    addTasks(10);

    assertThat(List.of(turnAfter(0), turnAfter(0), turnAfter(0))).containsExactly(4, 4, 2);
    assertThat(finished).isSorted().doesNotHaveDuplicates();
    assertThat(turns).isEmpty();
  }

  @Test
  void aTaskThatAddsItselfDoesNotKeepTheLoop() {
    work.add(
        new Runnable() {
          @Override
          public void run() {
            task(0).run();
            work.add(this);
          }
        });

    assertThat(List.of(turnAfter(0), turnAfter(0))).containsOnly(TASKS_PER_TURN);
  }

  @Test
  void tasksRunAtOnceUntilTheyHaveUsedATurn() {
    assertThat(IntStream.range(0, 10).filter(number -> work.tryRun(task(number))).count())
        .isEqualTo(TASKS_PER_TURN);

    turnAfter(0);
    assertThat(work.tryRun(task(0))).isTrue();
  }

  @Test
  void noTaskOvertakesThoseThatWait() {
    addTasks(1);

    assertThat(work.tryRun(task(1))).isFalse();
  }

  @Test
  void aBusyLoopGivesTasksTheirShare() {
    addTasks(1000);
    long otherWork = 10 * OTHER_WORK_FACTOR * TURN_NANOS;

    turnAfter(otherWork);
    assertThat(turnAfter(otherWork)).isEqualTo(10 * TASKS_PER_TURN);
    assertThat(turnAfter(0)).isEqualTo(TASKS_PER_TURN);
  }

  @Test
  void onePauseDoesNotLengthenATurn() {
    addTasks(1000);

    assertThat(List.of(turnAfter(0), turnAfter(1000 * TURN_NANOS), turnAfter(0)))
        .containsOnly(TASKS_PER_TURN);
  }

  @Test
  void tasksAfterAFailedOneStillRun() {
    work.add(
        () -> {
          throw new IllegalStateException("a bug");
        });
    addTasks(1);

    assertThatIllegalStateException().isThrownBy(() -> turnAfter(0));
    assertThat(turnAfter(0)).isEqualTo(1);
  }
}
