package io.starling.administration;

import io.starling.router.history.api.Place;
import io.starling.router.port.HistorySettings;
import io.starling.wamp.uri.Uri;
import java.util.Optional;

/** Finds the stored events that other limits would evict from a durable history. */
@FunctionalInterface
public interface EvictionForecast {

  /** For a node that stores no events. */
  EvictionForecast NOTHING = (_, _) -> Optional.of(Place.START);

  /**
   * Returns the position after the evicted events, whether readers need them or not. It makes the
   * linked nodes open the history, and waits for them. The result is empty if one does not answer.
   */
  Optional<Place> evictedBy(Uri realm, HistorySettings limits);
}
