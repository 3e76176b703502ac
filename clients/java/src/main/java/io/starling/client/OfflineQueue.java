package io.starling.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests that wait for the next session, in order. Confined to the home loop. */
final class OfflineQueue {

  /** Half of the router's deduplication window for publications. */
  static final Duration AGE_MAX = Duration.ofMinutes(1);

  /**
   * A request that waits.
   *
   * @param sinceNanos when the application made it
   * @param wasSent whether a lost session has sent it before
   */
  record Entry(
      CompletableFuture<?> future, Consumer<Link> send, long sinceNanos, boolean wasSent) {}

  private final Queue<Entry> entries = new ArrayDeque<>();
  private final HomeLoop loop;
  private final Dispatcher dispatcher;
  private final int sizeMax;
  private HomeLoop.@Nullable Timer timer;

  OfflineQueue(HomeLoop loop, Dispatcher dispatcher, int sizeMax) {
    this.loop = loop;
    this.dispatcher = dispatcher;
    this.sizeMax = sizeMax;
  }

  void add(Entry entry) {
    if (entries.size() >= sizeMax) {
      fail(entry, "more than " + sizeMax + " requests are waiting for a session");
      return;
    }
    entries.add(entry);
    if (timer == null) {
      expire();
    }
  }

  /** Hands over all requests that the application has not cancelled. */
  void drain(BiConsumer<CompletableFuture<?>, Consumer<Link>> sender) {
    expire();
    cancelTimer();
    for (Entry entry = entries.poll(); entry != null; entry = entries.poll()) {
      if (!entry.future().isDone()) {
        sender.accept(entry.future(), entry.send());
      }
    }
  }

  void close() {
    cancelTimer();
    for (Entry entry = entries.poll(); entry != null; entry = entries.poll()) {
      fail(entry, "the client is closed");
    }
  }

  private void expire() {
    cancelTimer();
    for (Entry oldest = entries.peek(); oldest != null; oldest = entries.peek()) {
      Duration left = AGE_MAX.minusNanos(loop.nowNanos() - oldest.sinceNanos());
      if (left.isPositive()) {
        timer = loop.after(left, this::expire);
        return;
      }
      fail(entries.remove(), "no session was established within a minute");
    }
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void fail(Entry entry, String reason) {
    dispatcher.fail(
        entry.future(),
        entry.wasSent() ? new ConnectionException(reason) : ConnectionException.unsent(reason));
  }
}
