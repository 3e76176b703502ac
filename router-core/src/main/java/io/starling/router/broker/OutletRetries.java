package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.Outlet;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Outgoing;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Offers events from other systems to the outlet until it has them. Their source cannot do the
 * retry, because subscribers and histories would get the event again each time.
 *
 * <p>Each topic retries its failed events in order, one at a time. The router refuses new events of
 * a {@linkplain #isStalled stalled} topic, so only batches that were in flight are held here.
 *
 * <p>Threads: belongs to one loop.
 */
final class OutletRetries {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Offer(Outgoing event, Runnable then) {}

  private final Loop loop;
  private final Outlet outlet;
  private final Map<Uri, Backlog> stalled = new HashMap<>();
  private boolean isClosed;

  OutletRetries(Loop loop, Outlet outlet) {
    this.loop = loop;
    this.outlet = outlet;
  }

  /**
   * Offers an event whose payload needs no release.
   *
   * @param then runs on this loop once the outlet has the event, or the realm is deleted
   */
  void offer(Outgoing event, Runnable then) {
    attempt(
        event,
        isDone -> {
          if (isDone) {
            then.run();
          } else {
            stalled.computeIfAbsent(event.topic(), Backlog::new).add(new Offer(event, then));
          }
        });
  }

  /** Returns whether events of a topic wait for a retry. */
  boolean isStalled(Uri topic) {
    return !stalled.isEmpty() && stalled.containsKey(topic);
  }

  /** Ends all retries, so that none reaches a new realm of the same name. */
  void close() {
    isClosed = true;
  }

  /** Reports on this loop whether the event needs no further attempt. */
  private void attempt(Outgoing event, Consumer<Boolean> then) {
    Consumer<@Nullable Failure> later =
        failure ->
            Loop.postFromOutside(
                loop, () -> then.accept(failure == null || !failure.isRetryable()), 0);
    switch (isClosed ? Outlet.Taken.AT_ONCE : outlet.take(event, later)) {
      case AT_ONCE -> later.accept(null); // Posted, so that a long backlog needs no deep stack.
      case REFUSED -> then.accept(false);
      case SOON, LATER -> {}
    }
  }

  /** The failed events of one topic. */
  private final class Backlog extends Timer {

    private final Uri topic;
    private final Queue<Offer> offers = new ArrayDeque<>();

    Backlog(Uri topic) {
      this.topic = topic;
    }

    void add(Offer offer) {
      if (offers.isEmpty()) {
        pause();
      }
      offers.add(offer);
    }

    private void pause() {
      loop.timers().schedule(this, loop.now() + PAUSE_NANOS);
    }

    @Override
    public void expired(long nowNanos) {
      attempt(offers.element().event(), this::attempted);
    }

    private void attempted(boolean isDone) {
      if (!isDone) {
        pause();
        return;
      }
      Offer finished = offers.remove();
      if (offers.isEmpty()) {
        stalled.remove(topic);
      } else {
        attempt(offers.element().event(), this::attempted);
      }
      finished.then().run();
    }
  }
}
