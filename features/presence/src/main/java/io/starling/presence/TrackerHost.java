package io.starling.presence;

import io.netty.channel.EventLoop;
import io.starling.presence.state.Batch;
import io.starling.presence.state.RoomId;
import io.starling.presence.state.Tracker;
import io.starling.router.Router;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.PresenceUris;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the {@link Tracker} a lock, a clock and a timer, and publishes its batches. The timer fires
 * only when the tracker has work. Events and pages are encoded outside the lock.
 *
 * <p>Threads: safe for all.
 */
final class TrackerHost {

  /** Work that falls due within this time shares a poll. */
  private static final long POLL_DELAY_MIN = TimeUnit.MILLISECONDS.toNanos(10);

  /** An operation on the tracker that has a result. */
  @FunctionalInterface
  interface Operation<T extends @Nullable Object> {
    T apply(Tracker tracker, long now);
  }

  private record Running(Router router, ScheduledExecutorService timer, Iterable<?> loops) {}

  private final long createdAt = System.nanoTime();
  private final LongAdder batches = new LongAdder();
  private final GuardedWork polls = new GuardedWork("presence");
  private final Tracker tracker;
  private @Nullable Running running;
  private @Nullable Future<?> nextPoll;
  private long nextPollAt = Tracker.NEVER;
  private boolean isPolling;

  TrackerHost(Tracker tracker) {
    this.tracker = tracker;
  }

  synchronized void start(Router router, EventLoop timer) {
    running = new Running(router, timer, timer.parent());
    schedulePoll();
  }

  synchronized void close() {
    running = null;
  }

  /** Runs an operation that can change the tracker. */
  synchronized void update(ObjLongConsumer<Tracker> operation) {
    operation.accept(tracker, now());
    schedulePoll();
  }

  /** Like {@link #update}, with a result. */
  synchronized <T extends @Nullable Object> T query(Operation<T> operation) {
    T result = operation.apply(tracker, now());
    schedulePoll();
    return result;
  }

  /**
   * Runs a task on the calling event loop, after that loop has looked at its sockets again. Nothing
   * runs once the node is stopping.
   */
  synchronized void executeAfterIo(Runnable task) {
    Running present = running;
    if (present == null) {
      return;
    }
    ScheduledExecutorService loop = present.timer();
    for (Object member : present.loops()) {
      if (member instanceof EventLoop other && other.inEventLoop()) {
        loop = other;
      }
    }
    if (!loop.isShutdown()) {
      // A plain task could run before the next look.
      var _ = loop.schedule(task, 1, TimeUnit.NANOSECONDS);
    }
  }

  long batches() {
    return batches.sum();
  }

  private long now() {
    return System.nanoTime() - createdAt;
  }

  private void schedulePoll() {
    Running present = running;
    long now = now();
    long at = Math.max(tracker.nextPoll(), now + POLL_DELAY_MIN);
    if (present == null || isPolling || at >= nextPollAt || present.timer().isShutdown()) {
      return;
    }
    if (nextPoll != null) {
      nextPoll.cancel(false);
    }
    nextPollAt = at;
    nextPoll =
        present.timer().schedule(() -> poll(present.router()), at - now, TimeUnit.NANOSECONDS);
  }

  private void poll(Router router) {
    setPolling(true);
    polls.attempt(() -> publishDue(router));
    setPolling(false);
  }

  private synchronized void setPolling(boolean next) {
    isPolling = next;
    nextPollAt = Tracker.NEVER;
    schedulePoll();
  }

  private void publishDue(Router router) {
    for (Batch batch : query(Tracker::poll)) {
      RoomId room = batch.room();
      batches.increment();
      router
          .client()
          .publishLocally(
              room.realm(),
              PresenceUris.eventTopic(room.topic()),
              () -> ClientFormat.event(batch),
              () -> update((state, now) -> state.delivered(room, now)));
    }
  }
}
