package io.starling.bridge;

import io.starling.bridge.crossing.Progress;
import io.starling.client.SessionInfo;
import io.starling.kit.history.Backlog;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One search that moves an outgoing entry's position past the events that it does not forward, such
 * as other topics' events. A subscription reports a position only with an event, so the history
 * would keep all those events for a quiet entry.
 *
 * <p>Threads: the router calls the reader's methods from one thread at a time.
 */
final class IdleProgress implements EventReader {

  private final @Nullable SessionInfo session;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile @Nullable Place passed;

  private IdleProgress(@Nullable SessionInfo session) {
    this.session = session;
  }

  /**
   * Searches a backlog for its first event to forward, and completes when the entry has moved.
   *
   * @param from the entry's position, at which the backlog starts
   * @param session the bridge's local session; null while it is disconnected
   */
  static CompletableFuture<?> advance(
      Progress progress, String from, Backlog backlog, @Nullable SessionInfo session) {
    IdleProgress search = new IdleProgress(session);
    Following reading = backlog.history().follow(backlog.start(), search);
    return search
        .ended
        .completeOnTimeout(false, Backlog.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .thenRun(
            () -> {
              reading.close();
              Place to = search.passed;
              Place before = Place.of(from);
              if (to != null && (before == null || !before.numbers().equals(to.numbers()))) {
                progress.pass(from, to.text());
              }
            });
  }

  @Override
  public void take(List<PlacedEvent> events, Runnable proceed) {
    if (events.stream().anyMatch(placed -> mayForward(placed.event()))) {
      ended.complete(true);
    } else {
      proceed.run();
    }
  }

  private boolean mayForward(KeptEvent event) {
    return session == null
        || (!(event.excludePublisher() && event.publisher() == session.id())
            && event.receivers().include(session.id(), session.authid(), session.authrole()));
  }

  @Override
  public void passed(Place place) {
    if (!ended.isDone()) {
      passed = place;
    }
  }

  /** The entry's subscription reports a gap, so the position must not pass it without one. */
  @Override
  public void missed(long events) {
    if (session == null) {
      ended.complete(true);
    }
  }

  @Override
  public void caughtUp() {
    ended.complete(true);
  }

  @Override
  public void waits(String reason) {
    ended.complete(false);
  }
}
