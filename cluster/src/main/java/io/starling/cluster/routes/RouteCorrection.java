package io.starling.cluster.routes;

import io.starling.router.port.Route;
import io.starling.router.port.Route.Offering;
import io.starling.wamp.uri.Uri;
import java.util.List;

/**
 * What was wrong with one node's routes in a realm. At least one of the lists has a route.
 *
 * @param stale routes that were held, but do not exist
 * @param missing routes that exist, but were not held
 */
public record RouteCorrection(Uri realm, List<Route> stale, List<Route> missing) {

  /** Returns the number of wrong routes. */
  public int size() {
    return stale.size() + missing.size();
  }

  /** Names one of the wrong routes. */
  public String example() {
    Route route = missing.isEmpty() ? stale.getFirst() : missing.getFirst();
    return (missing.isEmpty() ? "a stale " : "a missing ")
        + (route instanceof Offering ? "registration of " : "subscription to ")
        + route.uri()
        + " in the realm "
        + realm;
  }
}
