package io.starling.events.reading;

import io.starling.administration.AdminException;
import io.starling.router.Router;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads a durable topic from all nodes, for a thread that may wait. It holds one page at a time.
 *
 * <p>Threads: belongs to one thread, except for the callbacks of the router.
 */
final class Scan implements AutoCloseable {

  /** How long the router may take for one page. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  record Topic(Uri realm, MatchPolicy match, Uri uri) {}

  private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
  private final Following following;
  private List<PlacedEvent> page = List.of();
  private int index;
  private Runnable proceed = () -> {};
  private Place place = Place.START;
  private long missed;
  private boolean isCaughtUp;

  Scan(Router router, Topic topic, Start start) {
    this.following =
        router.client().follow(topic.realm, topic.match, topic.uri, start, new Callbacks());
  }

  /** Returns whether a durable history covers a topic or pattern. */
  static boolean isDurable(Realm realm, MatchPolicy match, Uri uri) {
    List<HistorySettings> durable =
        realm.effectiveRouting().histories().stream().filter(HistorySettings::durable).toList();
    return TopicMatch.closest(durable, match, uri) != null;
  }

  /**
   * Returns the next event without moving past it; null at the end of the history.
   *
   * @param wait how long to wait for a new event at the end
   */
  @Nullable PlacedEvent peek(Duration wait) {
    long deadline = System.nanoTime() + wait.toNanos();
    while (true) {
      while (index < page.size() && isErased(page.get(index))) {
        advance();
      }
      if (index < page.size()) {
        return page.get(index);
      }
      proceed.run();
      proceed = () -> {};
      Runnable step = poll(isCaughtUp ? deadline - System.nanoTime() : PATIENCE.toNanos());
      if (step == null && isCaughtUp) {
        return null;
      }
      if (step == null) {
        throw new AdminException("history_unreadable", "the history does not respond");
      }
      step.run();
    }
  }

  private static boolean isErased(PlacedEvent event) {
    return event.event().topic().length() == 0;
  }

  private @Nullable Runnable poll(long nanos) {
    try {
      return steps.poll(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** Moves past the event that {@link #peek} has returned. */
  void advance() {
    place = place.after(page.get(index++));
  }

  /** Returns the position after the events that were read. */
  Place place() {
    return place;
  }

  /** Returns how many events had expired before they could be read. */
  long missed() {
    return missed;
  }

  @Override
  public void close() {
    following.close();
  }

  /** Passes each callback to the reading thread. */
  private final class Callbacks implements EventReader {
    @Override
    public void begins(Place start) {
      passed(start);
    }

    @Override
    public void moved(Place other) {
      passed(other);
    }

    @Override
    public void passed(Place reached) {
      steps.add(() -> place = reached);
    }

    @Override
    public void take(List<PlacedEvent> events, Runnable next) {
      steps.add(
          () -> {
            page = events;
            index = 0;
            proceed = next;
            isCaughtUp = false;
          });
    }

    @Override
    public void caughtUp() {
      steps.add(() -> isCaughtUp = true);
    }

    @Override
    public void missed(long events) {
      steps.add(() -> missed += events);
    }

    @Override
    public void waits(String reason) {
      steps.add(
          () -> {
            throw new AdminException("history_unreadable", reason);
          });
    }
  }
}
