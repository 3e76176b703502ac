package io.starling.cluster.routes;

import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Interest;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Rewrites the routes for a node that does not know {@link MatchPolicy#FILTER}. Each filter becomes
 * a prefix that covers it, so that node forwards more events than necessary, and this node discards
 * those that match nothing. Several routes can share a prefix, which is withdrawn with the last.
 *
 * <p>Threads: belongs to the thread of its feed.
 */
final class FiltersAsPrefixes {

  private record Prefix(Uri realm, Uri text) {}

  private final Map<Prefix, RouteSet> users = new HashMap<>();

  Routes convert(Routes routes) {
    List<Route> gone = new ArrayList<>();
    for (Route route : routes.gone()) {
      if (!(route instanceof Interest interest) || !needsPrefix(interest)) {
        gone.add(route);
      } else if (removesLast(routes.realm(), interest)) {
        gone.add(asPrefix(interest));
      }
    }
    List<Route> come = new ArrayList<>();
    for (Route route : routes.come()) {
      if (route instanceof Interest interest && needsPrefix(interest)) {
        users.computeIfAbsent(key(routes.realm(), interest), _ -> new RouteSet()).add(interest);
        come.add(asPrefix(interest));
      } else {
        come.add(route);
      }
    }
    return new Routes(routes.realm(), gone, come);
  }

  private boolean removesLast(Uri realm, Interest interest) {
    Prefix key = key(realm, interest);
    RouteSet sharing = users.get(key);
    if (sharing == null || sharing.remove(interest) == null || !sharing.isEmpty()) {
      return false;
    }
    users.remove(key);
    return true;
  }

  private static boolean needsPrefix(Interest interest) {
    return interest.match() == MatchPolicy.FILTER || interest.match() == MatchPolicy.PREFIX;
  }

  private static Prefix key(Uri realm, Interest interest) {
    return new Prefix(realm, asPrefix(interest).uri());
  }

  private static Interest asPrefix(Interest interest) {
    return interest.match() == MatchPolicy.PREFIX
        ? interest
        : new Interest(
            MatchPolicy.PREFIX, TopicFilters.commonPrefix(interest.uri()), interest.created());
  }
}
