package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GarbageWatchTest {

  private final SettledHeap heap = new SettledHeap();
  private final GarbageWatch watch = new GarbageWatch(heap);

  private static final class SettledHeap implements Heap {
    private double needed;
    private double garbage;
    private int collections;

    @Override
    public double live() {
      throw new AssertionError("tells of the last full collection only");
    }

    @Override
    public double settled() {
      return needed + garbage;
    }

    @Override
    public void collect() {
      garbage = 0;
      collections++;
    }
  }

  /** Clients come and go for a while; returns the most that was in use. */
  private double leave(int times, double garbage) {
    double most = 0;
    for (int i = 0; i < times; i++) {
      heap.garbage += garbage;
      most = Math.max(most, heap.settled());
      watch.look();
    }
    return most;
  }

  @Test
  void garbageDoesNotFillTheHeap() {
    heap.needed = 0.1;
    assertThat(leave(10_000, 0.001)).isLessThan(0.23);
    assertThat(heap.collections).isBetween(70, 90);
  }

  @Test
  void aNodeThatNeedsMuchCollectsWhenThereIsAsMuchGarbage() {
    heap.needed = 0.3;
    assertThat(leave(1_000, 0.001)).isBetween(0.59, 0.61);
    assertThat(heap.collections).isBetween(3, 5);
  }

  @Test
  void whereTheCollectorCleansUpItselfNothingIsDone() {
    leave(1_000, 0);
    assertThat(heap.collections).isZero();
  }
}
