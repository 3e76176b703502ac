package io.starling.node.monitoring;

import io.starling.kit.Periodic;
import io.starling.router.Router;
import io.starling.router.port.MemoryPressure;
import io.starling.router.port.MemoryPressure.Stage;
import io.starling.transport.link.ConnectionMemory;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Checks garbage, memory pressure and clock jumps every second on its own thread, and makes the
 * router react.
 *
 * <p>Threads: safe for all.
 */
public final class ResourceMonitor implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** A realm whose sessions hold less than this part of the heap has not filled it. */
  private static final int NEGLIGIBLE_PART = 64;

  private final MemoryWatch memory;
  private final ClockWatch clock;

  /** A platform thread, because load shedding must not wait for busy virtual threads. */
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("starling-lookout").factory());

  /**
   * Starts the checks.
   *
   * @param memoryShort the threshold of {@link MemoryWatch}, in percent
   * @param administration the realm whose sessions are spared when memory is short
   */
  public ResourceMonitor(
      int memoryShort, Uri administration, Router router, ConnectionMemory connections) {
    Heap heap = Heap.ofProcess();
    GarbageWatch garbage = new GarbageWatch(heap);
    this.memory =
        new MemoryWatch(
            memoryShort,
            heap,
            System::nanoTime,
            stage -> relieve(stage, administration, router, connections));
    this.clock = new ClockWatch(System::currentTimeMillis, System::nanoTime, router::setWallClock);
    Future<?> _ = Periodic.on(thread, "garbage-watch", PAUSE, PAUSE, garbage::look);
    Future<?> _ = Periodic.on(thread, "memory-watch", PAUSE, PAUSE, memory::look);
    Future<?> _ = Periodic.on(thread, "clock-watch", PAUSE, PAUSE, clock::look);
  }

  /** Sessions are closed only when closing other connections would not help. */
  private static void relieve(
      Stage stage, Uri administration, Router router, ConnectionMemory connections) {
    router.nodeMemory().setShort(stage != Stage.NONE);
    boolean sparesSessions = connections.setHeapFull(stage == Stage.CLOSE_HEAVIEST);
    router.relieve(
        new MemoryPressure(
            sparesSessions ? Stage.SLOW_PUBLISHERS : stage,
            administration,
            router.nodeMemory().heap() / NEGLIGIBLE_PART));
  }

  /** Returns the memory pressure, from 0 (none) to 3. */
  public int shortage() {
    return memory.stage().level();
  }

  /** Returns the number of system clock jumps since the start. */
  public long clockJumps() {
    return clock.jumps();
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
