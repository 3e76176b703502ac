package io.starling.cluster.routes;

import io.starling.router.port.Route;
import io.starling.router.port.Route.Interest;
import io.starling.router.port.Route.Offering;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A realm's routes, keyed by their identity as {@link Route} defines it, which excludes details
 * such as the creation time. It uses open addressing, so that each of millions of routes costs only
 * a reference.
 */
final class RouteSet {

  private static final int INITIAL = 4;
  private static final int MIX = 0x9E3779B9;

  private @Nullable Route[] table = new Route[INITIAL];
  private int size;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Adds a route, and returns the one that it has replaced, if any. */
  @Nullable Route add(Route route) {
    if (4 * (size + 1) > 3 * table.length) {
      resize(2 * table.length);
    }
    int place = place(route);
    Route replaced = table[place];
    if (replaced == null) {
      size++;
    }
    table[place] = route;
    return replaced;
  }

  /** Removes a route, and returns it as it was stored, if it was. */
  @Nullable Route remove(Route route) {
    int free = place(route);
    Route removed = table[free];
    if (removed == null) {
      return null;
    }
    size--;
    int mask = table.length - 1;
    // Shifts later entries back, so that no probe sequence has a gap.
    for (int i = (free + 1) & mask; table[i] != null; i = (i + 1) & mask) {
      Route next = table[i];
      if (next != null && ((i - start(next)) & mask) >= ((i - free) & mask)) {
        table[free] = next;
        free = i;
      }
    }
    table[free] = null;
    if (table.length > INITIAL && 8 * size < table.length) {
      resize(table.length / 2);
    }
    return removed;
  }

  /** Returns the routes as they are now. */
  Route[] toArray() {
    return in(table);
  }

  /** Returns a copy of the array, which is far faster than iterating it. */
  @Nullable Route[] copy() {
    return table.clone();
  }

  /** Returns the routes in a copy of a table. */
  static Route[] in(@Nullable Route[] table) {
    List<Route> routes = new ArrayList<>();
    for (Route route : table) {
      if (route != null) {
        routes.add(route);
      }
    }
    return routes.toArray(Route[]::new);
  }

  private void resize(int length) {
    @Nullable Route[] old = table;
    table = new Route[length];
    for (Route route : old) {
      if (route != null) {
        table[place(route)] = route;
      }
    }
  }

  /** Returns the slot that holds a route, or the free slot for it. */
  private int place(Route route) {
    int place = start(route);
    while (true) {
      Route there = table[place];
      if (there == null || isSame(there, route)) {
        return place;
      }
      place = (place + 1) & (table.length - 1);
    }
  }

  private int start(Route route) {
    long session = route instanceof Offering offering ? offering.session() : 0;
    int hash = 31 * route.uri().hashCode() + Long.hashCode(session);
    return (hash * MIX) >>> (Integer.numberOfLeadingZeros(table.length) + 1);
  }

  private static boolean isSame(Route a, Route b) {
    return a.uri().equals(b.uri())
        && a.match() == b.match()
        && switch (a) {
          case Interest _ -> b instanceof Interest;
          case Offering mine ->
              b instanceof Offering other
                  && mine.session() == other.session()
                  && mine.options().isLastResort() == other.options().isLastResort();
        };
  }
}
