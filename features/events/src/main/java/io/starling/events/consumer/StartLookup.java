package io.starling.events.consumer;

import io.starling.administration.AdminException;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds the position that a {@code start} such as {@code now} means at this moment. The consumer
 * itself may begin to read much later, for example when it is resumed.
 */
final class StartLookup implements EventReader {

  private static final long TIMEOUT_SECONDS = 20;

  private final Start start;
  private final CompletableFuture<@Nullable Place> found = new CompletableFuture<>();
  private volatile String obstacle = "the history does not answer";

  private StartLookup(Start start) {
    this.start = start;
  }

  /**
   * Waits for the position.
   *
   * @throws AdminException if the history does not have it, or cannot be read
   */
  static Place resolve(Surroundings.Source source, Uri realm, ConsumerDocument document) {
    StartLookup lookup = new StartLookup(document.firstEvent());
    try (Following _ =
        source.follow(realm, document.match(), document.topic(), lookup.start, lookup)) {
      Place place = lookup.found.completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
      if (place == null) {
        throw AdminException.invalid(
            "start: cannot start at " + document.start() + ": " + lookup.obstacle);
      }
      return place;
    }
  }

  @Override
  public boolean wantsEvents() {
    return false;
  }

  @Override
  public void begins(Place place) {
    found.complete(place);
  }

  /** A history that was just created is there soon, but an unknown publication never is. */
  @Override
  public void waits(String reason) {
    obstacle = reason;
    if (start instanceof Start.AfterPublication) {
      found.complete(null);
    }
  }

  @Override
  public void take(List<PlacedEvent> events, Runnable proceed) {
    // Only the position is wanted.
  }

  @Override
  public void missed(long events) {
    // The consumer counts them when it reads.
  }
}
