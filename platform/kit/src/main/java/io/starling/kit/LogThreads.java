package io.starling.kit;

import io.starling.kit.log.LogScheduler;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The real threads and clocks of a feature's logs. Each thread starts with its first task.
 *
 * <p>Threads: safe for all.
 */
public class LogThreads implements LogScheduler, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LogThreads.class);

  private static final int READERS = 4;

  /** Each writer waits for one log's sync, and a network volume completes many syncs at once. */
  private static final int WRITERS_MAX = 16;

  private static final int WRITERS_MIN = 4;

  /** A writer holds two more copies of its batch, which must remain a small part of the heap. */
  private static final long HEAP_BYTES_PER_WRITER = 32 << 20;

  private static final long IDLE_SECONDS = 10;

  private final ExecutorService writers;
  private final ExecutorService readers;
  private final ExecutorService repairs;
  private final ScheduledExecutorService timer;

  /** Creates the pools, whose threads' names start with a feature's name. */
  public LogThreads(String feature) {
    long affordable = Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_WRITER;
    this.writers = pool(feature + "-write-", Math.clamp(affordable, WRITERS_MIN, WRITERS_MAX));
    this.readers = pool(feature + "-read-", READERS);
    this.repairs = Executors.newSingleThreadExecutor(threads(feature + "-repair-"));
    this.timer = Executors.newSingleThreadScheduledExecutor(threads(feature + "-time-"));
  }

  /** Returns a pool whose threads exit when they are idle. */
  public static ExecutorService pool(String name, int size) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            size, size, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private static ThreadFactory threads(String name) {
    return Thread.ofPlatform().daemon().name(name, 0).factory();
  }

  /** Repeats a task that does not block, even if it throws. */
  public void repeat(String name, Duration delay, Duration pause, Runnable task) {
    Future<?> _ = Periodic.on(timer, name, delay, pause, task);
  }

  @Override
  public void write(Runnable task) {
    writers.execute(task);
  }

  @Override
  public void writeLater(Runnable task, Duration pause) {
    Future<?> _ = timer.schedule(() -> write(task), pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void read(Runnable task) {
    try {
      readers.execute(task);
    } catch (RejectedExecutionException _) {
      LOG.debug("the storage has stopped");
    }
  }

  /** Like {@link #read}, in a second. */
  public void readLater(Runnable task) {
    try {
      Future<?> _ = timer.schedule(() -> read(task), 1, TimeUnit.SECONDS);
    } catch (RejectedExecutionException _) {
      LOG.debug("the storage has stopped");
    }
  }

  /** Returns the threads of {@link #read}, which throw once they are closed. */
  public Executor readers() {
    return readers;
  }

  @Override
  public void maintain(Runnable task) {
    repairs.execute(task);
  }

  @Override
  public <T> CompletableFuture<T> withTimeout(CompletableFuture<T> answer, Duration timeout) {
    return answer.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long expiryMillis(Duration retention) {
    return System.currentTimeMillis();
  }

  @Override
  public RandomGenerator random() {
    return new SecureRandom();
  }

  /** Waits for the reads and writes that were submitted. */
  @Override
  public void close() {
    timer.shutdownNow();
    repairs.shutdown(); // Its last step ends with the files.
    writers.close();
    readers.close();
  }
}
