package io.starling.kit.log;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/** Runs tasks in one thread, in the order of their virtual times. */
public final class VirtualTime {

  private record Task(long millis, long order, Runnable action) {}

  private final Queue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::millis).thenComparingLong(Task::order));
  private final RandomGenerator random;
  private long millis = 1_000_000;
  private long submitted;
  private int expiredTimeouts;

  public VirtualTime(RandomGenerator random) {
    this.random = random;
  }

  public long millis() {
    return millis;
  }

  /** Runs a task after a random delay, which is mostly short. */
  public void soon(Runnable action) {
    after(random.nextInt(random.nextInt(50) == 0 ? 200 : 3), action);
  }

  public void after(long delayMillis, Runnable action) {
    tasks.add(new Task(millis + delayMillis, submitted++, action));
  }

  public void advance(long byMillis) {
    long end = millis + byMillis;
    while (!tasks.isEmpty() && tasks.peek().millis <= end) {
      Task next = tasks.remove();
      millis = next.millis;
      next.action.run();
    }
    millis = end;
  }

  /** Returns how many waits have ended with their timeout instead of an answer. */
  int expiredTimeouts() {
    return expiredTimeouts;
  }

  private void expire(CompletableFuture<?> answer) {
    if (answer.completeExceptionally(new TimeoutException())) {
      expiredTimeouts++;
    }
  }

  /** Returns a scheduler whose tasks pass through a process, which drops them when it is dead. */
  public LogScheduler schedulerOf(Executor process) {
    return new LogScheduler() {
      @Override
      public void write(Runnable task) {
        soon(() -> process.execute(task));
      }

      @Override
      public void writeLater(Runnable task, Duration pause) {
        after(pause.toMillis(), () -> process.execute(task));
      }

      @Override
      public void read(Runnable task) {
        write(task);
      }

      @Override
      public void maintain(Runnable task) {
        write(task);
      }

      @Override
      public <T> CompletableFuture<T> withTimeout(CompletableFuture<T> answer, Duration timeout) {
        writeLater(() -> expire(answer), timeout);
        return answer;
      }

      @Override
      public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(millis);
      }

      @Override
      public long expiryMillis(Duration retention) {
        return millis;
      }

      @Override
      public RandomGenerator random() {
        return random;
      }
    };
  }
}
