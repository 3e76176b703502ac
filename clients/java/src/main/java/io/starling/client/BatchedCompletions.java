package io.starling.client;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of one turn of the home loop on few threads. It is for futures that mostly have no
 * callback. A callback can still block, because each thread first starts a relief thread, which
 * takes the tasks that are left. Confined to the home loop.
 */
final class BatchedCompletions implements Executor {

  private final HomeLoop loop;
  private final Executor threads;
  private @Nullable Queue<Runnable> batch;

  /**
   * Creates an executor.
   *
   * @param threads starts a new thread for each task
   */
  BatchedCompletions(HomeLoop loop, Executor threads) {
    this.loop = loop;
    this.threads = threads;
  }

  @Override
  public void execute(Runnable completion) {
    if (batch != null) {
      batch.add(completion);
      return;
    }
    Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    tasks.add(completion);
    batch = tasks;
    if (!loop.execute(() -> release(tasks))) {
      release(tasks);
    }
  }

  private void release(Queue<Runnable> tasks) {
    batch = null;
    threads.execute(() -> drain(tasks));
  }

  private void drain(Queue<Runnable> tasks) {
    Runnable task = tasks.poll();
    if (!tasks.isEmpty()) {
      threads.execute(() -> drain(tasks));
    }
    for (; task != null; task = tasks.poll()) {
      task.run();
    }
  }
}
