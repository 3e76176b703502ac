package io.starling.events.consumer.running;

import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether open events still exist, when a restarted feed has read its whole history
 * without receiving them. They may be on a node that is offline, or their log may be gone. Only a
 * read that all members have answered can show the difference.
 *
 * <p>Threads: guarded by its dispatch's lock.
 */
final class OpenEventCheck {

  private static final long INTERVAL_MILLIS = 1_000;

  private final Feed feed;
  private final Feed.Host host;
  private @Nullable Probe probe;
  private long dueAt;

  OpenEventCheck(Feed feed, Feed.Host host) {
    this.feed = feed;
    this.host = host;
  }

  /** Starts a check if one is needed and due. Call it while the feed has caught up. */
  void proceed() {
    if (probe != null || !feed.progress().awaitsOpenEvents()) {
      return;
    }
    if (dueAt > host.now()) {
      host.wakeAt(dueAt);
      return;
    }
    Probe next = new Probe(feed.progress().received());
    probe = next;
    next.following = feed.followAll(next.start, next);
  }

  void stop() {
    if (probe != null) {
      probe.following.close();
      probe = null;
      dueAt = host.now() + INTERVAL_MILLIS;
    }
  }

  /** One read to the end of the history. */
  private final class Probe implements EventReader {
    private final Place start;

    /** The sequences in which the read has found nothing after the start. */
    private final Set<Long> ended;

    private Following following = () -> {};
    private boolean hasAskedAll;

    Probe(Place start) {
      this.start = start;
      this.ended = new HashSet<>(start.numbers().keySet());
    }

    private void ifCurrent(Runnable change) {
      host.update(
          () -> {
            boolean isCurrent = equals(probe);
            if (isCurrent) {
              change.run();
            }
            return isCurrent && probe == null;
          });
    }

    @Override
    public void take(List<PlacedEvent> events, Runnable proceed) {
      ifCurrent(proceed);
    }

    @Override
    public void passed(Place place) {
      ifCurrent(
          () -> {
            hasAskedAll = place.scope().isComplete();
            ended.removeIf(sequence -> place.of(sequence) != start.of(sequence));
          });
    }

    @Override
    public void caughtUp() {
      ifCurrent(
          () -> {
            if (hasAskedAll) {
              ended.forEach(feed::loseUnreceived);
            }
            stop();
          });
    }

    @Override
    public void waits(String reason) {
      ifCurrent(OpenEventCheck.this::stop);
    }

    @Override
    public void moved(Place place) {
      ifCurrent(OpenEventCheck.this::stop); // The feed's own read moves too.
    }

    @Override
    public void missed(long events) {
      // The feed's own read counts them.
    }
  }
}
