package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.meta.NodeRequests;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Delays the wake-ups of one loop's followers until the {@link PushedEvents} have their events.
 * Every wake-up is eventually delivered, so a lost push costs only time.
 *
 * <p>Threads: belongs to one loop.
 */
final class AwaitedPushes extends Timer implements PushedEvents.Reader {

  /** Longer than a commit usually takes, even between zones. */
  private static final long PATIENCE_NANOS = Duration.ofMillis(250).toNanos();

  /** A longer backlog fills a page, which is cheap to read from the logs. */
  private static final int WAKE_UPS_MAX = 1_024;

  /** Wakes the followers that have the same subscription as a given one. */
  @FunctionalInterface
  interface Listener {
    void wake(Follower example, boolean isPushed);
  }

  private record WakeUp(long publication, Follower example, long deadline) {}

  private final Loop loop;
  private final NodeRequests requests;
  private final PushedEvents pushed;
  private final Listener listener;
  private final Queue<WakeUp> queue = new ArrayDeque<>(0);

  /** The last live event, which arrives once for each of its followers. */
  private long publication;

  private boolean isExpected;
  private @Nullable TopicFilter subscription;

  /** The greatest stamp for which followers were woken. */
  private long stamp;

  AwaitedPushes(Loop loop, NodeRequests requests, PushedEvents pushed, Listener listener) {
    this.loop = loop;
    this.requests = requests;
    this.pushed = pushed;
    this.listener = listener;
  }

  @Override
  public Loop loop() {
    return loop;
  }

  @Override
  public NodeRequests requests() {
    return requests;
  }

  /** Takes over a follower's wake-up for a live event. Returns false if no push is expected. */
  boolean delay(Follower follower, long liveEvent) {
    if (liveEvent != publication) {
      publication = liveEvent;
      subscription = null;
      isExpected = pushed.expect(this);
    }
    if (isExpected && !isAwaitedFor(follower)) {
      subscription = new TopicFilter(follower.match, follower.uri);
      queue.add(new WakeUp(liveEvent, follower, loop.now() + PATIENCE_NANOS));
      if (queue.size() == 1) {
        retry();
      } else if (queue.size() > WAKE_UPS_MAX) {
        giveUp();
      }
    }
    return isExpected;
  }

  private boolean isAwaitedFor(Follower follower) {
    return subscription != null
        && subscription.match() == follower.match
        && subscription.uri().equals(follower.uri);
  }

  @Override
  public void retry() {
    while (!queue.isEmpty()) {
      long result = pushed.await(queue.element().publication, this);
      if (result == PushedEvents.PENDING) {
        if (!isScheduled()) {
          loop.timers().schedule(this, queue.element().deadline);
        }
        return;
      }
      stamp = Math.max(stamp, result);
      listener.wake(queue.remove().example, result != PushedEvents.UNAVAILABLE);
    }
  }

  @Override
  public void expired(long nowNanos) {
    retry();
    if (!queue.isEmpty() && nowNanos - queue.element().deadline >= 0) {
      loop.timers().cancel(this);
      giveUp();
    }
  }

  /** Stops all pushes, because their sender may have lost its request. */
  private void giveUp() {
    pushed.stop();
    retry();
  }

  /** Returns a page with all pushed events that have woken followers; null if there is none. */
  @Nullable EventPage pageAfter(Place position, long bytesMax) {
    return pushed.pageAfter(loop, position, stamp, bytesMax);
  }
}
