package io.starling.simulator;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/**
 * Replaces waits that have a timeout, so that it passes in virtual time. Waits without a timeout
 * need no replacement.
 */
public final class TimedWaits {

  private interface Wait<E extends Exception> {
    void run() throws InterruptedException, E;
  }

  private TimedWaits() {}

  /**
   * Interrupts a wait when its time is over. A timer fires only while no thread is ready, so its
   * interrupt cannot be confused with another one.
   *
   * @return false after a timeout
   */
  private static <E extends Exception> boolean within(long nanos, Wait<E> wait)
      throws InterruptedException, E {
    Thread thread = Thread.currentThread();
    AtomicBoolean isOver = new AtomicBoolean();
    Simulation.Timer timer =
        Simulation.current()
            .after(
                nanos,
                () -> {
                  isOver.set(true);
                  thread.interrupt();
                });
    try {
      wait.run();
      return true;
    } catch (InterruptedException interrupted) {
      if (isOver.get()) {
        return false;
      }
      throw interrupted;
    } finally {
      timer.cancel();
    }
  }

  /** Waits for the whole time, even if the thread is interrupted. */
  static void pause(long nanos) {
    Semaphore over = new Semaphore(0);
    Simulation.current().after(nanos, over::release);
    over.acquireUninterruptibly();
  }

  @Replaces(Thread.class)
  public static void sleep(Duration time) throws InterruptedException {
    Semaphore over = new Semaphore(0);
    Simulation.current().after(time.toNanos(), over::release);
    over.acquire();
  }

  @Replaces(Thread.class)
  public static void sleep(long millis) throws InterruptedException {
    sleep(Duration.ofMillis(millis));
  }

  @Replaces(Thread.class)
  public static boolean join(Thread thread, Duration time) throws InterruptedException {
    return within(time.toNanos(), thread::join);
  }

  @Replaces(LockSupport.class)
  public static void parkNanos(long nanos) {
    Thread thread = Thread.currentThread();
    Simulation.Timer timer = Simulation.current().after(nanos, () -> LockSupport.unpark(thread));
    LockSupport.park();
    timer.cancel();
  }

  @Replaces(CountDownLatch.class)
  public static boolean await(CountDownLatch latch, long time, TimeUnit unit)
      throws InterruptedException {
    return within(unit.toNanos(time), latch::await);
  }

  @Replaces(Condition.class)
  public static boolean await(Condition condition, long time, TimeUnit unit)
      throws InterruptedException {
    return within(unit.toNanos(time), condition::await);
  }

  @Replaces(Semaphore.class)
  public static boolean tryAcquire(Semaphore semaphore, long time, TimeUnit unit)
      throws InterruptedException {
    return within(unit.toNanos(time), semaphore::acquire);
  }

  @Replaces(Lock.class)
  public static boolean tryLock(Lock lock, long time, TimeUnit unit) throws InterruptedException {
    return within(unit.toNanos(time), lock::lockInterruptibly);
  }

  @Replaces(BlockingQueue.class)
  public static <T> T poll(BlockingQueue<T> queue, long time, TimeUnit unit)
      throws InterruptedException {
    AtomicReference<T> taken = new AtomicReference<>();
    within(unit.toNanos(time), () -> taken.set(queue.take()));
    return taken.get();
  }

  @Replaces(Future.class)
  public static <T> T get(Future<T> future, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!within(unit.toNanos(time), future::get)) {
      throw new TimeoutException();
    }
    return future.get();
  }

  @Replaces(CompletableFuture.class)
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long time, TimeUnit unit) {
    return unlessDone(
        future, unit.toNanos(time), () -> future.completeExceptionally(new TimeoutException()));
  }

  @Replaces(CompletableFuture.class)
  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long time, TimeUnit unit) {
    return unlessDone(future, unit.toNanos(time), () -> future.complete(value));
  }

  private static <T> CompletableFuture<T> unlessDone(
      CompletableFuture<T> future, long nanos, Runnable timeout) {
    Simulation.Timer timer = Threads.startAfter(nanos, timeout);
    future.whenComplete((_, _) -> timer.cancel());
    return future;
  }
}
