package io.starling.node.monitoring;

/**
 * Triggers a garbage collection when there is as much old garbage as live data.
 *
 * <p>Java's collectors for small heaps keep promoted objects, such as a one-minute session, until
 * the heap is full. A node whose clients come and go would grow for hours.
 *
 * <p>Threads: belongs to one thread.
 */
final class GarbageWatch {

  /** Less garbage than this fraction of the heap is not worth a collection. */
  private static final double LITTLE = 0.125;

  private final Heap heap;

  /** The lowest usage since the last collection, which estimates the live data. */
  private double needed;

  GarbageWatch(Heap heap) {
    this.heap = heap;
  }

  /** Collects if there is enough garbage. Call it every second. */
  void look() {
    double settled = heap.settled();
    needed = Math.min(needed, settled);
    if (settled - needed > Math.max(needed, LITTLE)) {
      heap.collect();
      needed = heap.settled();
    }
  }
}
