package io.starling.simulator;

import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** A scheduled executor whose delays pass in virtual time. It queues each task when it is due. */
final class VirtualTimeScheduler extends ScheduledThreadPoolExecutor {

  private final Simulation simulation = Simulation.current();

  VirtualTimeScheduler(int size, ThreadFactory threads, RejectedExecutionHandler rejected) {
    super(size, threads, rejected);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(Executors.callable(task), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return delay <= 0 || isShutdown()
        ? super.schedule(task, 0, unit)
        : new DelayedTask<>(task, 0).runAfter(unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long first, long delay, TimeUnit unit) {
    return new DelayedTask<>(Executors.callable(task), unit.toNanos(delay))
        .runAfter(unit.toNanos(first));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long first, long period, TimeUnit unit) {
    return scheduleWithFixedDelay(task, first, period, unit);
  }

  private final class DelayedTask<V> extends FutureTask<V> implements ScheduledFuture<V> {

    /** In nanoseconds; 0 for a task that runs once. */
    private final long period;

    private long due;

    DelayedTask(Callable<V> task, long period) {
      super(task);
      this.period = period;
    }

    DelayedTask<V> runAfter(long nanos) {
      due = simulation.now() + nanos;
      simulation.after(
          nanos,
          () -> {
            if (!isShutdown()) {
              execute(this);
            }
          });
      return this;
    }

    @Override
    public void run() {
      if (period == 0) {
        super.run();
      } else if (runAndReset()) {
        runAfter(period);
      }
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due - simulation.now(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
