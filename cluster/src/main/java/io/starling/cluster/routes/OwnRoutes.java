package io.starling.cluster.routes;

import io.starling.cluster.wire.ControlMessage.RouteDigest;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What this node has to offer to others, and what of it has changed. Changes form one chain, on
 * which each {@link RouteFeed} has its place: so a change costs the same whatever the number of
 * links, and what all have told is garbage.
 *
 * <p>Threads: safe for all. {@link #changed} holds a lock for no longer than it takes to note a
 * change; a new feed holds it while it copies the tables, which are a reference to each route.
 */
public final class OwnRoutes {

  private final Object lock = new Object();
  private final Runnable news;
  private final Map<Uri, Announced> realms = new HashMap<>();
  private Place end = new Place();

  /** Whether feeds were told of changes that none has looked at yet. */
  private boolean announced;

  /**
   * Makes an empty set.
   *
   * @param news runs when all feeds have to be asked for what is {@link RouteFeed#next() next}; on
   *     the thread that has changed a route, so it does no more than wake another one
   */
  public OwnRoutes(Runnable news) {
    this.news = news;
  }

  /** Called when a route of this node came or went; for one realm by one thread at a time. */
  public void changed(Uri realm, Route route, boolean there) {
    boolean first;
    synchronized (lock) {
      Announced present = realms.computeIfAbsent(realm, _ -> new Announced());
      Route before = there ? present.routes.add(route) : present.routes.remove(route);
      present.hash += there ? RouteHash.of(realm, route) : 0;
      present.hash -= before == null ? 0 : RouteHash.of(realm, before);
      if (present.routes.isEmpty()) {
        realms.remove(realm);
      }
      Change change = new Change(realm, route, there, there && before == null);
      end.next = change;
      end = change;
      first = !announced;
      announced = true;
    }
    if (first) {
      news.run();
    }
  }

  /** Returns the number of routes. */
  public long size() {
    synchronized (lock) {
      return realms.values().stream().mapToLong(present -> present.routes.size()).sum();
    }
  }

  /** Returns a copy of a realm's table; see {@link RouteSet#in}. */
  @Nullable Route[] copyOf(Uri realm) {
    synchronized (lock) {
      Announced present = realms.get(realm);
      return present == null ? new Route[0] : present.routes.copy();
    }
  }

  /** Makes the feed of a new link. */
  public RouteFeed feed() {
    Moment start;
    synchronized (lock) {
      start = now(realms.keySet(), null);
    }
    return new RouteFeed(this, start);
  }

  /**
   * Returns how far the chain goes now, with all routes that some realms have at this place.
   *
   * @param request is answered for the same place
   */
  Moment now(Collection<Uri> wanted, @Nullable RouteDigestWanted request) {
    synchronized (lock) {
      announced = false;
      return new Moment(end, copies(wanted), request == null ? null : answer(request));
    }
  }

  private Map<Uri, @Nullable Route[]> copies(Collection<Uri> wanted) {
    Map<Uri, @Nullable Route[]> tables = LinkedHashMap.newLinkedHashMap(wanted.size());
    wanted.stream().filter(realms::containsKey).forEach(realm -> tables.put(realm, copyOf(realm)));
    return tables;
  }

  private DigestAnswer answer(RouteDigestWanted request) {
    Map<Uri, Announced> covered = new HashMap<>(realms);
    request.skipped().forEach(covered::remove);
    RouteDigest digest =
        new RouteDigest(
            covered.values().stream().mapToLong(present -> present.routes.size()).sum(),
            covered.values().stream().mapToLong(present -> present.hash).sum(),
            request.skipped().stream().filter(realms::containsKey).toList());
    return new DigestAnswer(request.withRoutes() ? copies(covered.keySet()) : Map.of(), digest);
  }

  /** The routes of a realm, and the sum of their hashes. */
  private static final class Announced {

    final RouteSet routes = new RouteSet();
    long hash;
  }

  /** What is there at a place of the chain: copies of tables, see {@link RouteSet#in}. */
  record Moment(Place place, Map<Uri, @Nullable Route[]> tables, @Nullable DigestAnswer answer) {}

  /** A digest, with copies of the tables that it covers if they were requested. */
  record DigestAnswer(Map<Uri, @Nullable Route[]> tables, RouteDigest digest) {}

  /** A place on the chain: behind a change, or at its beginning. */
  static class Place {

    /** Written under the lock; to be read up to a place that was learnt under it. */
    @Nullable Change next;
  }

  /** A change, and the place behind it. */
  static final class Change extends Place {

    final Uri realm;
    final Route route;
    final boolean there;

    /** Whether the route came, and is not an update of one that was there. */
    final boolean isNew;

    Change(Uri realm, Route route, boolean there, boolean isNew) {
      this.realm = realm;
      this.route = route;
      this.there = there;
      this.isNew = isNew;
    }
  }
}
