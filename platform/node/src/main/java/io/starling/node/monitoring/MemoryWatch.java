package io.starling.node.monitoring;

import io.starling.router.port.MemoryPressure.Stage;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Judges how short of memory the node is.
 *
 * <p>When memory seems short, it has the garbage collected before it judges, and again now and then
 * while that lasts: collectors leave some for later, and what clients have given back since would
 * not show.
 *
 * <p>Threads: {@link #look} belongs to one thread, {@link #stage} may be read by all.
 */
final class MemoryWatch {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryWatch.class);

  private static final double PERCENT = 100;
  private static final Duration BETWEEN_COLLECTIONS = Duration.ofSeconds(10);

  /** What the collections that are asked for here may take of the time: a twentieth. */
  private static final int TIMES_A_COLLECTION = 20;

  private final double refuses;
  private final Heap heap;
  private final LongSupplier nanoTime;
  private final Consumer<Stage> relief;

  /** When the last collection that was asked for had ended, and how long it took. */
  private long collected;

  private long taken;
  private volatile Stage stage = Stage.NONE;

  /**
   * Makes a watch for a node with enough memory.
   *
   * @param percent of the heap, from which on new sessions are refused; 0 for never
   * @param relief is told each other stage, and the last one each time
   */
  MemoryWatch(int percent, Heap heap, LongSupplier nanoTime, Consumer<Stage> relief) {
    this.refuses = percent / PERCENT;
    this.heap = heap;
    this.nanoTime = nanoTime;
    this.relief = relief;
    this.collected = nanoTime.getAsLong() - BETWEEN_COLLECTIONS.toNanos();
  }

  /** Returns what the node does about it now. */
  Stage stage() {
    return stage;
  }

  /** Judges anew; to be called every second. */
  void look() {
    if (refuses == 0) {
      return;
    }
    boolean isCollected = judge() != Stage.NONE && collect();
    Stage next = judge();
    if (next != stage) {
      LOG.atWarn()
          .addKeyValue("heap_percent", Math.round(heap.live() * PERCENT))
          .addKeyValue("stage", next)
          .log(next == Stage.NONE ? "there is enough memory again" : "memory is low");
    }
    if (next != stage || (next == Stage.CLOSE_HEAVIEST && isCollected)) {
      stage = next;
      relief.accept(next);
    }
  }

  /** The stages share what is left above the first one. */
  private Stage judge() {
    double live = heap.live();
    if (live < refuses) {
      return Stage.NONE;
    }
    Stage[] stages = Stage.values();
    double step = (1 - refuses) / (stages.length - 1);
    return stages[Math.min(stages.length - 1, 1 + (int) ((live - refuses) / step))];
  }

  private boolean collect() {
    long now = nanoTime.getAsLong();
    long pause = stage == Stage.CLOSE_HEAVIEST ? 0 : BETWEEN_COLLECTIONS.toNanos();
    if (now - collected < Math.max(pause, TIMES_A_COLLECTION * taken)) {
      return false;
    }
    heap.collect();
    collected = nanoTime.getAsLong();
    taken = collected - now;
    return true;
  }
}
