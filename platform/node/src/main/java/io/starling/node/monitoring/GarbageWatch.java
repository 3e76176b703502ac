package io.starling.node.monitoring;

/**
 * Has garbage collected when there is as much of it as of what is needed.
 *
 * <p>Java's collectors for small heaps leave what has lived for a while, such as a session of a
 * minute, until the heap is full. A node whose clients come and go would grow for hours.
 *
 * <p>Threads: belongs to one thread.
 */
final class GarbageWatch {

  /** A part of the heap that is not worth a collection. */
  private static final double LITTLE = 0.125;

  private final Heap heap;

  /** The least that was in use since the last collection, which is what it has left. */
  private double needed;

  GarbageWatch(Heap heap) {
    this.heap = heap;
  }

  /** Collects if there is enough; to be called every second. */
  void look() {
    double settled = heap.settled();
    needed = Math.min(needed, settled);
    if (settled - needed > Math.max(needed, LITTLE)) {
      heap.collect();
      needed = heap.settled();
    }
  }
}
