package io.starling.tasks;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one realm's work in order on a shared pool, where realms take turns. */
final class RealmThread implements Executor {

  private static final Logger LOG = LoggerFactory.getLogger(RealmThread.class);

  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Executor pool;
  private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger queued = new AtomicInteger();

  RealmThread(Executor pool) {
    this.pool = pool;
  }

  @Override
  public void execute(Runnable work) {
    queue.add(work);
    if (queued.getAndIncrement() == 0) {
      pool.execute(this::takeTurn);
    }
  }

  private void takeTurn() {
    long start = System.nanoTime();
    while (System.nanoTime() - start < TURN_NANOS) {
      try {
        queue.remove().run();
      } catch (RuntimeException | OutOfMemoryError failure) {
        LOG.atError()
            .setCause(failure)
            .log("the work on a realm's tasks failed because of an internal error");
      }
      if (queued.decrementAndGet() == 0) {
        return;
      }
    }
    pool.execute(this::takeTurn);
  }
}
