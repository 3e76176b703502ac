package io.starling.node.monitoring;

import io.starling.router.Router;
import io.starling.router.port.MemoryPressure;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Looks every second whether there is much garbage, whether memory is short and whether the
 * machine's clock was set, on a thread of its own, and has the router do something about it.
 *
 * <p>Threads: safe for all.
 */
public final class ResourceMonitor implements AutoCloseable {
  private final MemoryWatch memory;
  private final GarbageWatch garbage;
  private final ClockWatch clock;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * Begins to look.
   *
   * @param memoryShort as {@link MemoryWatch} takes it
   * @param administration the realm whose sessions are spared when memory is short
   */
  public ResourceMonitor(int memoryShort, Uri administration, Router router) {
    Heap heap = Heap.ofProcess();
    this.garbage = new GarbageWatch(heap);
    this.memory =
        new MemoryWatch(
            memoryShort,
            heap,
            System::nanoTime,
            stage -> router.relieve(new MemoryPressure(stage, administration)));
    this.clock = new ClockWatch(System::currentTimeMillis, System::nanoTime, router::setWallClock);
    Thread.ofPlatform().daemon().name("starling-lookout").start(this::run);
  }

  private void run() {
    try {
      while (!closed.await(1, TimeUnit.SECONDS)) {
        garbage.look();
        memory.look();
        clock.look();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns how short memory is: 0 for not at all, to 3. */
  public int shortage() {
    return memory.stage().level();
  }

  /** Returns how often the machine's clock was set since the start. */
  public long clockJumps() {
    return clock.jumps();
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
