package io.starling.node.monitoring;

import io.starling.router.port.MemoryPressure.Stage;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the load-shedding stage from the heap usage.
 *
 * <p>If memory seems low, it triggers a garbage collection before deciding, and periodically while
 * the shortage lasts. Collectors defer work, so memory that clients have freed would not show
 * otherwise.
 *
 * <p>Threads: {@link #look} belongs to one thread, {@link #stage} may be read by all.
 */
final class MemoryWatch {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryWatch.class);

  private static final double PERCENT = 100;
  private static final Duration BETWEEN_COLLECTIONS = Duration.ofSeconds(10);

  /** Limits the collections triggered here to about a twentieth of the time. */
  private static final int TIMES_A_COLLECTION = 20;

  private final double refuses;
  private final Heap heap;
  private final LongSupplier nanoTime;
  private final Consumer<Stage> relief;

  /** When the last triggered collection ended, and how long it took. */
  private long collected;

  private long taken;
  private volatile Stage stage = Stage.NONE;

  /**
   * Creates a watch that starts without load shedding.
   *
   * @param percent the heap usage at which new sessions are refused; 0 for never
   * @param relief receives each change of stage, and the highest stage again after each collection
   */
  MemoryWatch(int percent, Heap heap, LongSupplier nanoTime, Consumer<Stage> relief) {
    this.refuses = percent / PERCENT;
    this.heap = heap;
    this.nanoTime = nanoTime;
    this.relief = relief;
    this.collected = nanoTime.getAsLong() - BETWEEN_COLLECTIONS.toNanos();
  }

  Stage stage() {
    return stage;
  }

  /** Updates the stage. Call it every second. */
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

  /** The stages evenly divide the heap above the first threshold. */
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
