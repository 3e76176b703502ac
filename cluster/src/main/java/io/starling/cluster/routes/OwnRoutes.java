package io.starling.cluster.routes;

import io.starling.router.port.ClusterNames;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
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
  private final Map<Uri, RouteSet> realms = new HashMap<>();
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
      if (there) {
        realms.computeIfAbsent(realm, key -> new RouteSet()).add(route);
      } else {
        remove(realm, route);
      }
      Change change = new Change(realm, route, there);
      end.next = change;
      end = change;
      first = !announced;
      announced = true;
    }
    if (first) {
      news.run();
    }
  }

  private void remove(Uri realm, Route route) {
    RouteSet routes = realms.get(realm);
    if (routes != null && routes.remove(route) && routes.isEmpty()) {
      realms.remove(realm);
    }
  }

  /** Returns the {@link ClusterNames} under which a realm has routes. */
  public List<Uri> namesOf(Uri realm) {
    synchronized (lock) {
      return realms.keySet().stream().filter(it -> ClusterNames.realm(it).equals(realm)).toList();
    }
  }

  /** Returns the number of routes. */
  public long size() {
    synchronized (lock) {
      return realms.values().stream().mapToLong(RouteSet::size).sum();
    }
  }

  /** Makes the feed of a new link. */
  public RouteFeed feed() {
    Moment start;
    synchronized (lock) {
      start = now(realms.keySet());
    }
    return new RouteFeed(this, start);
  }

  /** Returns how far the chain goes now, with all routes that some realms have at this place. */
  Moment now(Collection<Uri> wanted) {
    synchronized (lock) {
      announced = false;
      Map<Uri, @Nullable Route[]> tables = LinkedHashMap.newLinkedHashMap(wanted.size());
      for (Uri realm : wanted) {
        RouteSet present = realms.get(realm);
        if (present != null) {
          tables.put(realm, present.copy());
        }
      }
      return new Moment(end, tables);
    }
  }

  /** What is there at a place of the chain: copies of tables, see {@link RouteSet#in}. */
  record Moment(Place place, Map<Uri, @Nullable Route[]> tables) {}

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

    Change(Uri realm, Route route, boolean there) {
      this.realm = realm;
      this.route = route;
      this.there = there;
    }
  }
}
