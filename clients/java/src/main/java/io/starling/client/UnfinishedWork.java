package io.starling.client;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The publications and received events that a closing client waits for. Thread-safe. */
final class UnfinishedWork {

  private static final int SWEEP_MIN = 64;

  /** Also holds finished work until the next sweep, which is cheaper than a hash set. */
  private final Queue<CompletableFuture<?>> added = new ArrayDeque<>();

  private int sweepAt = SWEEP_MIN;
  private volatile Runnable onProgress = () -> {};

  synchronized void add(CompletableFuture<?> work) {
    if (added.size() >= sweepAt) {
      added.removeIf(CompletableFuture::isDone);
      sweepAt = Math.max(SWEEP_MIN, 2 * added.size());
    }
    added.add(work);
    // The first callback runs last, so the application's callbacks can still add work.
    CompletableFuture<?> ignored = work.whenComplete((result, failure) -> onProgress.run());
  }

  /**
   * Adds the events that handlers have yet to finish, and reports all progress from now on.
   *
   * @param closer the lane of the handler that closes the client, which must not wait for itself
   */
  void await(List<Subscription> subscriptions, @Nullable Lane closer, Runnable listener) {
    onProgress = listener;
    for (Subscription subscription : subscriptions) {
      Lane lane = subscription.lane();
      if (lane != closer && !lane.isIdle()) {
        CompletableFuture<@Nullable Void> handled = new CompletableFuture<>();
        add(handled);
        lane.add(() -> handled.complete(null));
      }
    }
  }

  synchronized boolean isFinished() {
    while (!added.isEmpty() && added.element().isDone()) {
      added.remove();
    }
    return added.isEmpty();
  }
}
