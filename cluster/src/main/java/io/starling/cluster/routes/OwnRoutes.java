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
 * This node's routes and their changes. The changes form one linked list, in which each {@link
 * RouteFeed} has a position. A change thus costs the same for any number of links, and is garbage
 * once all feeds have passed it.
 *
 * <p>Threads: safe for all. {@link #changed} holds the lock only to record a change. A new feed
 * holds it while it copies the tables, at one reference per route.
 */
public final class OwnRoutes {

  private final Object lock = new Object();
  private final Runnable news;
  private final Map<Uri, Announced> realms = new HashMap<>();
  private Place end = new Place();

  /** Whether the feeds were notified of changes that none has read yet. */
  private boolean announced;

  /**
   * Starts without routes.
   *
   * @param news runs when the feeds must be polled for their {@link RouteFeed#next() next}
   *     messages. It runs on the thread that changed the route, so it should only wake another
   *     thread
   */
  public OwnRoutes(Runnable news) {
    this.news = news;
  }

  /** Records an added or removed route. One thread at a time may call it for each realm. */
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
   * Returns the end of the change list, with a snapshot of some realms at that position.
   *
   * @param request is answered for the same position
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

  /** Copies of the tables at one position of the change list; see {@link RouteSet#in}. */
  record Moment(Place place, Map<Uri, @Nullable Route[]> tables, @Nullable DigestAnswer answer) {}

  /** A digest, with copies of the tables that it covers if they were requested. */
  record DigestAnswer(Map<Uri, @Nullable Route[]> tables, RouteDigest digest) {}

  /** A position in the change list: its start, or after a change. */
  static class Place {

    /** Written under the lock. Safe to read up to a position obtained under it. */
    @Nullable Change next;
  }

  /** A change, and the position after it. */
  static final class Change extends Place {

    final Uri realm;
    final Route route;
    final boolean there;

    /** Whether the route was added, not updated. */
    final boolean isNew;

    Change(Uri realm, Route route, boolean there, boolean isNew) {
      this.realm = realm;
      this.route = route;
      this.there = there;
      this.isNew = isNew;
    }
  }
}
