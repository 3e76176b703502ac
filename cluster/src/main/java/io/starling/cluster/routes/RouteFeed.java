package io.starling.cluster.routes;

import io.starling.cluster.routes.OwnRoutes.Change;
import io.starling.cluster.routes.OwnRoutes.DigestAnswer;
import io.starling.cluster.routes.OwnRoutes.Moment;
import io.starling.cluster.routes.OwnRoutes.Place;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.ListedRoutes;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The route messages for one link: a snapshot of this node's routes, {@link RoutesTold}, and then
 * the changes. Pending changes are batched, and reduced to each route's net change.
 *
 * <pre>
 *   while (link can be written to) {
 *     message = feed.next();        // null: until OwnRoutes has news, or a realm is wanted
 *   }
 * </pre>
 *
 * <p>Threads: belongs to one thread. A link that stays unwritable must end, because changes stay in
 * memory until they are sent.
 */
public final class RouteFeed {

  private static final Route[] NONE = {};

  private final OwnRoutes own;
  private final Deque<Iterator<? extends ControlMessage>> untold = new ArrayDeque<>();
  private final Set<Uri> wanted = new LinkedHashSet<>();
  private Place place;
  private boolean toldAll;
  private @Nullable RouteDigestWanted digestRequest;

  RouteFeed(OwnRoutes own, Moment start) {
    this.own = own;
    this.place = start.place();
    start
        .tables()
        .forEach((realm, table) -> untold.add(new RouteBatches(realm, NONE, RouteSet.in(table))));
  }

  /** Returns the next message for the other node, or null if it is up to date. */
  public @Nullable ControlMessage next() {
    if (untold.isEmpty() && (toldAll || !wanted.isEmpty())) {
      look();
    }
    Iterator<? extends ControlMessage> first = untold.peek();
    if (first == null) {
      boolean isNews = !toldAll;
      toldAll = true;
      return isNews ? new RoutesTold() : null;
    }
    ControlMessage message = first.next();
    if (!first.hasNext()) {
      untold.remove();
    }
    return message;
  }

  /**
   * Resends a realm's routes, because the other node has begun to use it. Another {@link
   * RoutesTold} follows them.
   */
  public void wanted(Uri realm) {
    wanted.add(realm);
    toldAll = false;
  }

  /** Called when the other node checks its routes. The answer follows the pending changes. */
  public void wanted(RouteDigestWanted request) {
    digestRequest = request;
  }

  private void look() {
    Moment now = own.now(wanted, digestRequest);
    wanted.clear();
    digestRequest = null;
    Map<Uri, Changes> changes = new LinkedHashMap<>();
    while (!place.equals(now.place())) {
      Change change = Objects.requireNonNull(place.next);
      changes.computeIfAbsent(change.realm, realm -> new Changes()).add(change);
      place = change;
    }
    changes.forEach(this::tell);
    now.tables().forEach((realm, table) -> tellAgain(realm, RouteSet.in(table)));
    DigestAnswer answer = now.answer();
    if (answer != null) {
      answer.tables().forEach((realm, table) -> list(realm, RouteSet.in(table)));
      untold.add(List.of(answer.digest()).iterator());
    }
  }

  private void list(Uri realm, Route[] routes) {
    RouteBatches batches = new RouteBatches(realm, NONE, routes);
    untold.add(
        Stream.generate(() -> batches)
            .takeWhile(RouteBatches::hasNext)
            .map(rest -> new ListedRoutes(realm, rest.next().come()))
            .iterator());
  }

  private void tell(Uri realm, Changes changes) {
    RouteBatches batches = new RouteBatches(realm, changes.gone.toArray(), changes.come.toArray());
    if (batches.hasNext()) {
      untold.add(batches);
    }
  }

  /**
   * Removes each route before adding it, because the other node may have installed some since it
   * began to use the realm.
   */
  private void tellAgain(Uri realm, Route[] routes) {
    int size = Routes.MAX / 2;
    for (int i = 0; i < routes.length; i += size) {
      Route[] some = Arrays.copyOfRange(routes, i, Math.min(i + size, routes.length));
      untold.add(new RouteBatches(realm, some, some));
    }
  }

  /** The net changes of a realm's routes. Removals apply before additions. */
  private static final class Changes {

    private final RouteSet gone = new RouteSet();
    private final RouteSet come = new RouteSet();

    /** The routes in {@link #come} that the other node has already, in an earlier state. */
    private final RouteSet updated = new RouteSet();

    void add(Change change) {
      Route route = change.route;
      if (change.there) {
        if (come.add(route) == null && !change.isNew) {
          updated.add(route);
        }
      } else if (come.remove(route) == null || updated.remove(route) != null) {
        gone.add(route);
      }
    }
  }
}
