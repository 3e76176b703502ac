package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.MemoryPressure.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MemoryWatchTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final TestHeap heap = new TestHeap();
  private final List<Stage> told = new ArrayList<>();
  private long now = -SECOND;
  private final MemoryWatch watch = new MemoryWatch(70, heap, () -> now, told::add);

  /** Each collection takes 50 ms. */
  private final class TestHeap implements Heap {
    private double needed;
    private double garbage;
    private int collections;

    @Override
    public double live() {
      return needed + garbage;
    }

    @Override
    public double settled() {
      return live();
    }

    @Override
    public void collect() {
      garbage = 0;
      collections++;
      now += SECOND / 20;
    }
  }

  private void lookFor(int seconds, double needed) {
    heap.needed = needed;
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      watch.look();
    }
  }

  @Test
  void stagesShareWhatIsLeftAboveTheFirst() {
    lookFor(1, 0.69);
    lookFor(1, 0.71);
    lookFor(1, 0.79);
    lookFor(1, 0.81);
    lookFor(1, 0.91);
    lookFor(1, 0.5);
    assertThat(told)
        .containsExactly(
            Stage.REFUSE_SESSIONS, Stage.SLOW_PUBLISHERS, Stage.CLOSE_HEAVIEST, Stage.NONE);
    assertThat(watch.stage()).isEqualTo(Stage.NONE);
  }

  @Test
  void garbageThatACollectorHasLeftIsNoShortage() {
    heap.garbage = 0.6;
    lookFor(1, 0.3);
    assertThat(told).isEmpty();
    assertThat(heap.collections).isEqualTo(1);
  }

  @Test
  void collectionsAreAskedForNowAndThenWhileMemoryIsShort() {
    lookFor(1, 0.6);
    assertThat(heap.collections).isZero();
    lookFor(30, 0.75);
    assertThat(heap.collections).isEqualTo(3);
  }

  @Test
  void sessionsAreClosedUntilItHelps() {
    lookFor(4, 0.95);
    assertThat(told).containsOnly(Stage.CLOSE_HEAVIEST).hasSizeGreaterThan(2);
    assertThat(told).hasSizeLessThanOrEqualTo(heap.collections + 1);
  }

  @Test
  void zeroIsNever() {
    MemoryWatch never = new MemoryWatch(0, heap, () -> now, told::add);
    heap.needed = 0.99;
    never.look();
    assertThat(told).isEmpty();
  }
}
