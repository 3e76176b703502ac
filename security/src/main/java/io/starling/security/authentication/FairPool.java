package io.starling.security.authentication;

import io.starling.security.authentication.FairQueue.Owner;
import io.starling.security.authentication.FairQueue.Room;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small thread pool with a bounded queue, for slow work such as logins. Tasks of known parties
 * have priority and one extra thread, so they do not wait for the running tasks of others. Parties
 * take turns (see {@link FairQueue}), so a client with many attempts delays only itself.
 *
 * <p>Threads: safe for all.
 */
public final class FairPool implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(FairPool.class);
  private static final long KEEP_SECONDS = 30;

  /** The work, and the callback that runs instead if the queue is full. */
  private record Task(Runnable work, Runnable refuse) {}

  private final int threads;
  private final ThreadPoolExecutor executor;
  private final Object lock = new Object();
  private final FairQueue<Task> known;
  private final FairQueue<Task> others;
  private int othersAtWork;
  private int atWork;

  /** The number of threads that run a task or look for one. */
  private int runs;

  /**
   * Creates a pool whose threads start on demand and exit when idle.
   *
   * @param name of the threads
   * @param threads the concurrency for unknown parties, at least 1
   * @param queue the capacity of each queue, for known and for unknown parties; at least 1
   */
  public FairPool(String name, int threads, int queue) {
    this(Thread.ofPlatform().name(name + "-", 0).daemon().factory(), threads, new Room(queue, 0));
  }

  /**
   * Creates a pool.
   *
   * @param room the capacity of each of the two queues
   */
  FairPool(ThreadFactory factory, int threads, Room room) {
    this.threads = threads;
    this.known = new FairQueue<>(room);
    this.others = new FairQueue<>(room);
    this.executor =
        new ThreadPoolExecutor(
            threads + 1,
            threads + 1,
            KEEP_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(threads + 1),
            factory);
    executor.allowCoreThreadTimeOut(true);
  }

  /**
   * Queues a task, or refuses it if the queue is full.
   *
   * @param isKnown whether the task has priority
   * @param party the tasks of a party share one turn
   * @param refuse runs instead if the task is rejected, or evicted later
   */
  public void run(boolean isKnown, Object party, Runnable work, Runnable refuse) {
    run(isKnown, new Owner(party, party, 1), work, refuse);
  }

  /** Queues a task for a member of a party. The members also take turns. */
  void run(boolean isKnown, Owner owner, Runnable work, Runnable refuse) {
    Task task = new Task(work, refuse);
    List<Task> displaced;
    synchronized (lock) {
      displaced = (isKnown ? known : others).add(owner, task);
    }
    displaced.forEach(each -> each.refuse.run());
    if (!goOn()) {
      task.refuse.run();
    }
  }

  /** Starts the next task, if there is one and a thread is free. Returns false after shutdown. */
  private boolean goOn() {
    synchronized (lock) {
      if (runs > threads || known.size() + others.size() == 0) {
        return true;
      }
      runs++;
    }
    try {
      executor.execute(this::next);
      return true;
    } catch (RejectedExecutionException _) {
      return false;
    }
  }

  private void next() {
    Task task;
    boolean isKnown;
    synchronized (lock) {
      task = known.poll();
      isKnown = task != null;
      if (!isKnown && othersAtWork < threads) {
        task = others.poll();
      }
      if (task == null) {
        runs--;
        return;
      }
      othersAtWork += isKnown ? 0 : 1;
      atWork++;
    }
    try {
      task.work.run();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("a task failed inside the router");
    } finally {
      synchronized (lock) {
        othersAtWork -= isKnown ? 0 : 1;
        atWork--;
        runs--;
      }
      goOn();
    }
  }

  /** Returns how many tasks wait. */
  public int waiting() {
    synchronized (lock) {
      return known.size() + others.size();
    }
  }

  /** Returns the number of queued and running tasks. */
  int present() {
    synchronized (lock) {
      return known.size() + others.size() + atWork;
    }
  }

  /** Returns the length of the executor's own queue. */
  int pendingRuns() {
    return executor.getQueue().size();
  }

  /** Stops the threads, and drops the queued tasks. */
  @Override
  public void close() {
    executor.shutdownNow();
  }
}
