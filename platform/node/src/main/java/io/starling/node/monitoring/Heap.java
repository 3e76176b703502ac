package io.starling.node.monitoring;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Set;

/** How full the heap is. */
interface Heap {

  /** The names of the old generation in the serial and the parallel collector. */
  Set<String> SETTLING = Set.of("Tenured Gen", "PS Old Gen");

  /**
   * Returns the fraction in use, from 0 to 1: {@code settled}, plus what the last collection left
   * in the other pools.
   */
  double live();

  /**
   * Returns the fraction, from 0 to 1, that the old generation uses, including garbage that only a
   * full collection frees. It is 0 with an incremental collector.
   */
  double settled();

  /** Collects all garbage. */
  void collect();

  /** Returns the heap of this process. */
  static Heap ofProcess() {
    List<MemoryPoolMXBean> pools =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .toList();
    List<MemoryPoolMXBean> settling =
        pools.stream().filter(pool -> SETTLING.contains(pool.getName())).toList();
    return new Heap() {
      @Override
      public double live() {
        long used = 0;
        for (MemoryPoolMXBean pool : pools) {
          MemoryUsage collected = settling.contains(pool) ? null : pool.getCollectionUsage();
          used += collected == null ? 0 : collected.getUsed();
        }
        return (double) used / Runtime.getRuntime().maxMemory() + settled();
      }

      @Override
      public double settled() {
        long used = 0;
        for (MemoryPoolMXBean pool : settling) {
          used += pool.getUsage().getUsed();
        }
        return (double) used / Runtime.getRuntime().maxMemory();
      }

      @Override
      public void collect() {
        System.gc();
      }
    };
  }
}
