package io.starling.simulator;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

/** Replaces every way to create a thread with a thread of the running process. */
public final class Threads {

  private Threads() {}

  @Replaces(Thread.class)
  public static Thread.Builder.OfVirtual ofVirtual() {
    return Simulation.current().process().threads();
  }

  @Replaces(Thread.class)
  public static Thread startVirtualThread(Runnable task) {
    return ofVirtual().start(task);
  }

  @Replaces(Thread.Builder.OfPlatform.class)
  public static Thread start(Thread.Builder.OfPlatform unused, Runnable task) {
    return ofVirtual().start(task);
  }

  @Replaces(Thread.Builder.OfPlatform.class)
  public static Thread unstarted(Thread.Builder.OfPlatform unused, Runnable task) {
    return ofVirtual().unstarted(task);
  }

  @Replaces(Thread.Builder.OfPlatform.class)
  public static ThreadFactory factory(Thread.Builder.OfPlatform unused) {
    return ofVirtual().factory();
  }

  @Replaces(Executors.class)
  public static ExecutorService newVirtualThreadPerTaskExecutor() {
    return Executors.newThreadPerTaskExecutor(ofVirtual().factory());
  }

  /**
   * Such a pool can be in a static field, which all simulated processes share. Each task therefore
   * gets a thread of the process that submits it.
   */
  @Replaces(Executors.class)
  public static ExecutorService newCachedThreadPool(ThreadFactory unused) {
    return Executors.newThreadPerTaskExecutor(task -> ofVirtual().unstarted(task));
  }

  /** The JDK's version registers a cleaner, which would keep a killed process in memory. */
  @Replaces(Executors.class)
  public static ExecutorService newSingleThreadExecutor(ThreadFactory threads) {
    return Executors.newFixedThreadPool(1, threads);
  }

  @Replaces(Executors.class)
  public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory threads) {
    return newScheduler(1, threads, new ThreadPoolExecutor.AbortPolicy());
  }

  @Replaces(value = ScheduledThreadPoolExecutor.class, member = Replaces.CONSTRUCTOR)
  public static ScheduledThreadPoolExecutor newScheduler(
      int size, ThreadFactory threads, RejectedExecutionHandler rejected) {
    return new VirtualTimeScheduler(size, threads, rejected);
  }

  /** Idle threads stay, since they would wait in real time. */
  @Replaces(ThreadPoolExecutor.class)
  public static void allowCoreThreadTimeOut(ThreadPoolExecutor pool, boolean value) {}

  @Replaces(CompletableFuture.class)
  public static Executor delayedExecutor(long delay, TimeUnit unit) {
    return delayedExecutor(delay, unit, Runnable::run);
  }

  @Replaces(CompletableFuture.class)
  public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
    return task -> startAfter(unit.toNanos(delay), () -> executor.execute(task));
  }

  @Replaces(Collection.class)
  public static <T> Stream<T> parallelStream(Collection<T> elements) {
    return elements.stream();
  }

  @Replaces(BaseStream.class)
  public static BaseStream<?, ?> parallel(BaseStream<?, ?> stream) {
    return stream;
  }

  static Simulation.Timer startAfter(long nanos, Runnable task) {
    return Simulation.current().after(nanos, () -> startVirtualThread(task));
  }
}
