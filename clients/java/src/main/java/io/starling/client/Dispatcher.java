package io.starling.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs application code on the application's executor. A rejected task runs on the calling thread,
 * so that late completions are not lost.
 *
 * @param executor runs handlers and completes futures
 * @param waitingMax the maximum number of queued tasks in one lane
 */
record Dispatcher(Executor executor, int waitingMax) {

  /** Runs each task on the calling thread. */
  static final Dispatcher INLINE = new Dispatcher(Runnable::run, Integer.MAX_VALUE);

  void run(Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      task.run();
    }
  }

  <T extends @Nullable Object> void complete(CompletableFuture<T> future, T value) {
    run(() -> future.complete(value));
  }

  void fail(CompletableFuture<?> future, Throwable cause) {
    run(() -> future.completeExceptionally(cause));
  }

  Lane lane() {
    return new Lane(this);
  }
}
