package io.starling.kit.work;

import io.starling.router.port.Watchdog;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs work that is too slow for an event loop, and whose cost a tenant controls:
 *
 * <pre>{@code
 * RealmWorkers.shared().submit(realm, "the query", () -> schema.prepare(query));
 * }</pre>
 *
 * <p>One realm can occupy half of the processors. A few more threads remain for other realms, so
 * they do not wait for a task that is already running. Beyond that, realms take turns.
 *
 * <p>Java cannot stop a thread, so the time limit relies on the work calling {@link #checkTime}.
 * Work that never calls it delays only its own realm, and the {@link Watchdog} raises an alarm.
 *
 * <p>Threads: safe for all.
 */
public final class RealmWorkers {

  private static final Logger LOG = LoggerFactory.getLogger(RealmWorkers.class);

  private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
  private static final int SPARE_THREADS = 3;
  private static final int WAITING_MAX = 2_000;
  private static final ScopedValue<TimeLimit> CURRENT = ScopedValue.newInstance();

  private static final RealmWorkers SHARED =
      new RealmWorkers(
          Executors.newCachedThreadPool(Thread.ofPlatform().name("worker-", 0).daemon().factory()),
          Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
          TimeLimit::threadNanos);

  /**
   * The requester of a task.
   *
   * @param session its session id, or 0
   */
  public record Client(Uri realm, long session) {}

  private record Task(Client client, String what, Runnable work) {}

  private final Executor threads;
  private final int threadsMax;
  private final LongSupplier processorNanos;
  private final RealmQueue<Task> queue;
  private final List<Watchdog> watchdogs = new CopyOnWriteArrayList<>();
  private int busyThreads;

  RealmWorkers(Executor threads, int threadsPerRealm, LongSupplier processorNanos) {
    this.threads = threads;
    this.threadsMax = threadsPerRealm + SPARE_THREADS;
    this.processorNanos = processorNanos;
    this.queue = new RealmQueue<>(threadsPerRealm, WAITING_MAX);
  }

  /**
   * Returns the workers of this process. All features share them, because they share its
   * processors. Threads exist only while there is work.
   */
  public static RealmWorkers shared() {
    return SHARED;
  }

  /**
   * Stops the current task if it has used up its time. It is cheap enough for inner loops, and does
   * nothing on other threads.
   *
   * @throws WorkRefusal at the time limit
   */
  public static void checkTime() {
    if (CURRENT.isBound()) {
      CURRENT.get().check();
    }
  }

  /** Reports all later tasks to a node's watchdog, and returns the action that ends the reports. */
  public Runnable reportTo(Watchdog watchdog) {
    watchdogs.add(watchdog);
    return () -> watchdogs.remove(watchdog);
  }

  /**
   * Runs work when it is the realm's turn. The work must not wait for other work.
   *
   * @param what names the work in errors, such as "the query"
   * @return completes on the worker; fails with a {@link WorkRefusal}, or with what the work throws
   */
  public <T extends @Nullable Object> CompletableFuture<T> submit(
      Uri realm, String what, Supplier<T> work) {
    return submit(new Client(realm, 0), what, work);
  }

  private <T extends @Nullable Object> CompletableFuture<T> submit(
      Client client, String what, Supplier<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    execute(
        client,
        what,
        () -> result.completeAsync(work, Runnable::run),
        () -> result.completeExceptionally(WorkRefusal.busy()));
    return result;
  }

  /**
   * Like {@link #submit}, but waits for the result. Never call it on an event loop. On a worker,
   * the work becomes a part of the current task.
   */
  public <T extends @Nullable Object> T call(Uri realm, String what, Supplier<T> work) {
    return call(new Client(realm, 0), what, work);
  }

  /** Like {@link #call(Uri, String, Supplier)}, but an alarm can name the session. */
  public <T extends @Nullable Object> T call(Client client, String what, Supplier<T> work) {
    if (CURRENT.isBound()) {
      return work.get();
    }
    try {
      return submit(client, what, work).join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  /**
   * Like {@link #submit}, for work that reports its own outcome.
   *
   * @param refuse runs instead, on this thread, if the realm has too much waiting
   */
  public void execute(Uri realm, String what, Runnable work, Runnable refuse) {
    execute(new Client(realm, 0), what, work, refuse);
  }

  /** Like {@link #execute(Uri, String, Runnable, Runnable)}, but an alarm can name the session. */
  public void execute(Client client, String what, Runnable work, Runnable refuse) {
    if (!offer(new Task(client, what, work))) {
      refuse.run();
    }
    startNext();
  }

  private synchronized boolean offer(Task task) {
    return queue.offer(task.client().realm(), task);
  }

  private void startNext() {
    Task task = take();
    if (task != null) {
      threads.execute(() -> run(task));
    }
  }

  private synchronized @Nullable Task take() {
    Task task = busyThreads < threadsMax ? queue.poll() : null;
    if (task != null) {
      busyThreads++;
    }
    return task;
  }

  private void run(Task task) {
    List<Watchdog.Activity> activities =
        watchdogs.stream()
            .map(watchdog -> watchdog.watch("the worker for " + task.what()))
            .toList();
    activities.forEach(it -> it.begin(task.client().realm(), task.client().session()));
    try {
      ScopedValue.where(CURRENT, new TimeLimit(task.what(), TIME_LIMIT, processorNanos))
          .run(task.work());
    } catch (RuntimeException bug) {
      LOG.atError()
          .addKeyValue("realm", task.client().realm())
          .setCause(bug)
          .log("a worker's task failed");
    } finally {
      activities.forEach(Watchdog.Activity::end);
      activities.forEach(Watchdog.Activity::close);
      release(task);
      startNext();
    }
  }

  private synchronized void release(Task task) {
    busyThreads--;
    queue.finished(task.client().realm());
  }
}
