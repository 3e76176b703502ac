package io.starling.kit;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Where a bridge's outgoing entry would continue after a restart. Its history can keep the events
 * after that position.
 *
 * @param isAwaited whether a history with {@code full: refuse} waits for the entry. Otherwise the
 *     position only keeps events from expiring by the default age
 */
public record SavedPosition(
    Uri realm, MatchPolicy match, Uri topic, Place place, boolean isAwaited) {

  /** Returns a position at or before a start. */
  public static Place placeOf(@Nullable Start start) {
    return switch (start) {
      case Start.After(Place place) -> place;
      case Start.Since(Instant time) -> Place.at(time.toEpochMilli());
      case null, default -> Place.START;
    };
  }
}
