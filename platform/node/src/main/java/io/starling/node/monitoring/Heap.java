package io.starling.node.monitoring;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Set;

/** How full the heap is. */
interface Heap {

  /** What the serial and the parallel collector call the pool of objects that have lived long. */
  Set<String> SETTLING = Set.of("Tenured Gen", "PS Old Gen");

  /**
   * Returns the part that was in use after the last collection, from 0 to 1, and what it has left.
   */
  double live();

  /**
   * Returns the part in use, with garbage, that nothing but a full collection frees, from 0 to 1.
   * Nothing where the collector cleans up bit by bit.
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
