package io.starling.events.consumer.running;

import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.window.Delivery;
import io.starling.kit.report.LossCause;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads waiting events of one sequence from the history again. It sweeps forward through the wanted
 * numbers, and jumps over long gaps.
 *
 * <p>Threads: guarded by its dispatch's lock.
 */
final class Reload {

  /** Reading on through a longer gap costs more than a new read. */
  private static final long GAP_MAX = 1_000;

  private static final long RETRY_MILLIS = 1_000;

  private static final String UNAVAILABLE =
      "a waiting event is stored only on a node that is unreachable";

  private final Feed feed;
  private final Feed.Host host;
  private final long sequence;
  private final NavigableMap<Long, Delivery> wanted = new TreeMap<>();
  private @Nullable Sweep sweep;

  /** The number up to which the current or last sweep has read. */
  private long position;

  private @Nullable String obstacle;
  private long retryAt;

  Reload(Feed feed, Feed.Host host, long sequence) {
    this.feed = feed;
    this.host = host;
    this.sequence = sequence;
  }

  void add(Delivery delivery) {
    wanted.put(delivery.ref().number().number(), delivery);
  }

  /** Starts a sweep if events are wanted and none is running. */
  void proceed() {
    if (sweep != null || wanted.isEmpty()) {
      return;
    }
    if (obstacle != null && retryAt > host.now()) {
      host.wakeAt(retryAt);
      return;
    }
    Long ahead = obstacle == null ? wanted.higherKey(position) : null;
    position = (ahead == null ? wanted.firstKey() : ahead) - 1;
    Sweep next = new Sweep();
    sweep = next;
    next.following = feed.followFrom(sequence, position, next);
  }

  /** Returns why a wanted event cannot be loaded; null if nothing is known to prevent it. */
  @Nullable String obstacle() {
    return wanted.isEmpty() ? null : obstacle;
  }

  void stop() {
    if (sweep != null) {
      sweep.following.close();
      sweep = null;
    }
  }

  /** Closes the wanted events up to a number, which the history has neither sent nor lost. */
  private void passErased(long number) {
    passTo(number, feed::drop);
  }

  private void passLost(long number, LossCause cause) {
    passTo(number, delivery -> feed.lose(delivery, cause));
  }

  private void passTo(long number, Consumer<Delivery> close) {
    if (number > position) {
      NavigableMap<Long, Delivery> gone = wanted.subMap(position, false, number, true);
      gone.values().forEach(close);
      gone.clear();
      position = number;
    }
  }

  private void receive(PlacedEvent event) {
    passErased(event.number() - 1);
    position = event.number();
    Delivery delivery = wanted.remove(position);
    if (delivery != null) {
      feed.load(delivery, event);
    }
  }

  private void stopUnlessNear() {
    Long next = wanted.higherKey(position);
    if (next == null || next - position > GAP_MAX) {
      obstacle = null;
      stop();
    }
  }

  private void postpone(String reason) {
    obstacle = reason;
    retryAt = host.now() + RETRY_MILLIS;
    stop();
  }

  /** One uninterrupted read of the history. */
  private final class Sweep implements EventReader {

    private Following following = () -> {};
    private final long start = position;

    /** Whether all members have answered a read of this sweep. */
    private boolean hasAskedAll;

    private void ifCurrent(Runnable change) {
      host.update(
          () -> {
            boolean isCurrent = equals(sweep);
            if (isCurrent) {
              change.run();
            }
            return isCurrent;
          });
    }

    @Override
    public void take(List<PlacedEvent> events, Runnable proceed) {
      ifCurrent(
          () -> {
            events.stream()
                .filter(event -> event.sequence() == sequence)
                .forEach(Reload.this::receive);
            stopUnlessNear();
            if (equals(sweep)) {
              proceed.run();
            }
          });
    }

    @Override
    public void passed(Place place) {
      ifCurrent(
          () -> {
            hasAskedAll = place.scope().isComplete();
            if (place.of(sequence) > position) {
              passErased(place.of(sequence));
              stopUnlessNear();
            }
          });
    }

    @Override
    public void caughtUp() {
      ifCurrent(
          () -> {
            if (hasAskedAll && position == start) {
              passLost(wanted.lastKey(), Missed.UNREADABLE); // They went with a history or a disk.
              stopUnlessNear();
            } else {
              postpone(UNAVAILABLE);
            }
          });
    }

    @Override
    public void waits(String reason) {
      ifCurrent(() -> postpone(reason));
    }

    @Override
    public void moved(Place place) {
      ifCurrent(
          () -> {
            feed.restoredLogs().moved(feed.progress().received().with(sequence, position), place);
            feed.renumbered();
          });
    }

    @Override
    public void missed(long events, Place end) {
      ifCurrent(
          () -> {
            passLost(end.of(sequence), Missed.EXPIRED);
            stopUnlessNear();
          });
    }

    @Override
    public void missed(long events) {
      // Only the wanted events count, and the other method finds them.
    }
  }
}
