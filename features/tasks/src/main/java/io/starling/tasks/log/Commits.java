package io.starling.tasks.log;

import io.starling.kit.log.ReplicatedLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds actions back until everything that was appended before them is replicated. They run in
 * order.
 */
final class Commits {

  private record Waiter(long appended, Runnable action) {}

  private final ReplicatedLog<?> log;
  private final Executor thread;
  private final Runnable onCommit;
  private final Deque<Waiter> waiters = new ArrayDeque<>();
  private long appended;
  private long committed;
  private boolean isFlushDue;

  Commits(ReplicatedLog<?> log, Executor thread, Runnable onCommit) {
    this.log = log;
    this.thread = thread;
    this.onCommit = onCommit;
  }

  boolean isIdle() {
    return committed == appended;
  }

  void appended() {
    appended++;
    flushSoon();
  }

  void await(Runnable action) {
    waiters.add(new Waiter(appended, action));
    flushSoon();
  }

  /** The flush follows the thread's queued work, so all of that work shares one sync. */
  void flushSoon() {
    if (!isFlushDue) {
      isFlushDue = true;
      thread.execute(this::flush);
    }
  }

  private void flush() {
    isFlushDue = false;
    long target = appended;
    log.flush();
    Consumer<@Nullable String> confirmed =
        delay -> {
          if (delay == null) {
            thread.execute(() -> commit(target));
          }
        };
    if (isIdle() || !log.whenReplicated(confirmed)) {
      commit(target);
    }
  }

  private void commit(long target) {
    if (target > committed) {
      committed = target;
      onCommit.run();
    }
    for (int left = waiters.size(); left > 0 && waiters.element().appended <= committed; left--) {
      waiters.remove().action.run();
    }
  }
}
