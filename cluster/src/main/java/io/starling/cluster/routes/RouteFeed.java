package io.starling.cluster.routes;

import io.starling.cluster.routes.OwnRoutes.Change;
import io.starling.cluster.routes.OwnRoutes.Moment;
import io.starling.cluster.routes.OwnRoutes.Place;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one link has to tell of this node's routes: all that there were when it was made, {@link
 * RoutesTold}, and then each change. Changes that have gathered meanwhile are told at once, and of
 * one route only what has become of it.
 *
 * <pre>
 *   while (link can be written to) {
 *     message = feed.next();        // null: until OwnRoutes has news, or a realm is wanted
 *   }
 * </pre>
 *
 * <p>Threads: belongs to one thread. A link that cannot be written to for long has to end, since
 * changes stay in memory until they have been told.
 */
public final class RouteFeed {

  private static final Route[] NONE = {};

  private final OwnRoutes own;
  private final Deque<RouteBatches> untold = new ArrayDeque<>();
  private final Set<Uri> wanted = new LinkedHashSet<>();
  private Place place;
  private boolean toldAll;
  private @Nullable FiltersAsPrefixes downgrade;

  RouteFeed(OwnRoutes own, Moment start) {
    this.own = own;
    this.place = start.place();
    start
        .tables()
        .forEach((realm, table) -> untold.add(new RouteBatches(realm, NONE, RouteSet.in(table))));
  }

  /** Makes this new feed announce topic filters as prefixes, for a node of an older version. */
  public RouteFeed withoutFilters() {
    downgrade = new FiltersAsPrefixes();
    return this;
  }

  /** Returns the next message for the other node, or null when it knows everything. */
  public @Nullable ControlMessage next() {
    if (untold.isEmpty() && (toldAll || !wanted.isEmpty())) {
      look();
    }
    RouteBatches first = untold.peek();
    if (first == null) {
      boolean isNews = !toldAll;
      toldAll = true;
      return isNews ? new RoutesTold() : null;
    }
    Routes message = first.next();
    if (!first.hasNext()) {
      untold.remove();
    }
    return downgrade == null ? message : downgrade.convert(message);
  }

  /**
   * Called when the other node has begun to use a realm, and knows no routes of it. {@link
   * RoutesTold} comes once more when it does.
   */
  public void wanted(Uri realm) {
    wanted.add(realm);
    toldAll = false;
  }

  private void look() {
    Moment now = own.now(wanted);
    wanted.clear();
    Map<Uri, Changes> changes = new LinkedHashMap<>();
    while (!place.equals(now.place())) {
      Change change = Objects.requireNonNull(place.next);
      changes.computeIfAbsent(change.realm, realm -> new Changes()).add(change);
      place = change;
    }
    changes.forEach(this::tell);
    now.tables().forEach((realm, table) -> tellAgain(realm, RouteSet.in(table)));
  }

  private void tell(Uri realm, Changes changes) {
    RouteBatches batches = new RouteBatches(realm, changes.gone.toArray(), changes.come.toArray());
    if (batches.hasNext()) {
      untold.add(batches);
    }
  }

  /**
   * The other node may have taken up some of the realm's routes since it began to use it, so each
   * is taken away before it comes.
   */
  private void tellAgain(Uri realm, Route[] routes) {
    int size = Routes.MAX / 2;
    for (int i = 0; i < routes.length; i += size) {
      Route[] some = Arrays.copyOfRange(routes, i, Math.min(i + size, routes.length));
      untold.add(new RouteBatches(realm, some, some));
    }
  }

  /** What has become of a realm's routes: those that are gone went before the others came. */
  private static final class Changes {

    private final RouteSet gone = new RouteSet();
    private final RouteSet come = new RouteSet();

    void add(Change change) {
      if (change.there) {
        come.add(change.route);
      } else if (!come.remove(change.route)) {
        gone.add(change.route);
      }
    }
  }
}
