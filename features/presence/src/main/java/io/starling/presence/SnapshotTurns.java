package io.starling.presence;

import io.starling.router.heap.UserTurns;
import io.starling.router.port.ServiceCall;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lets each realm have one large page at a time in an event loop's mailbox. Encoding a page takes
 * milliseconds, and the mail of all realms waits for it. The realm's users take turns. A waiting
 * call counts as an open call, so the limits for open calls bound the queues.
 *
 * <p>Threads: safe for all.
 */
final class SnapshotTurns {

  private record Lane(Uri realm, long loopThread) {}

  private record Waiter(ServiceCall call, Runnable answer) {}

  private static final class Turns {
    final UserTurns<Waiter> waiting = new UserTurns<>(it -> it.call.principal().authid());
    @Nullable ServiceCall current;
  }

  private final Map<Lane, Turns> lanes = new HashMap<>();
  private final Executor later;

  /**
   * Creates empty queues.
   *
   * @param later starts the next turn, after other realms' input was read. If that happened at
   *     once, a session that leaves would have a page built for each of its waiting calls
   */
  SnapshotTurns(Executor later) {
    this.later = later;
  }

  /**
   * Runs {@code answer} in the call's turn, which lasts until the call ends. Call it on its loop.
   */
  void await(ServiceCall call, Runnable answer) {
    Lane lane = new Lane(call.realm(), Thread.currentThread().threadId());
    Waiter waiter = new Waiter(call, answer);
    call.onEnd(() -> ended(lane, waiter));
    if (add(lane, waiter)) {
      startNext(lane);
    }
  }

  /** Returns whether the lane was idle. */
  private synchronized boolean add(Lane lane, Waiter waiter) {
    boolean isIdle = !lanes.containsKey(lane);
    lanes.computeIfAbsent(lane, _ -> new Turns()).waiting.add(waiter);
    return isIdle;
  }

  private void ended(Lane lane, Waiter waiter) {
    if (remove(lane, waiter)) {
      later.execute(() -> startNext(lane));
    }
  }

  /** Returns whether it was the call's turn. */
  private synchronized boolean remove(Lane lane, Waiter waiter) {
    Turns turns = lanes.get(lane);
    return turns != null && !turns.waiting.remove(waiter) && waiter.call.equals(turns.current);
  }

  private void startNext(Lane lane) {
    Runnable answer = next(lane);
    if (answer != null) {
      answer.run();
    }
  }

  private synchronized @Nullable Runnable next(Lane lane) {
    Turns turns = lanes.get(lane);
    if (turns == null || turns.waiting.isEmpty()) {
      lanes.remove(lane);
      return null;
    }
    Waiter first = turns.waiting.removeFirst();
    turns.current = first.call;
    return first.answer;
  }
}
