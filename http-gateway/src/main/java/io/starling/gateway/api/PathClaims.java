package io.starling.gateway.api;

import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.PathPattern;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.endpoint.PathTable.Place;
import io.starling.gateway.specification.Specification;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which API serves which path. If several claim a path, the oldest wins. That happens only
 * if nodes have loaded them during a network partition. Otherwise the second load is refused.
 *
 * <p>Threads: filled by one, then safe for all.
 */
final class PathClaims {

  /** Bounds the check of one API, which blocks other changes, to some tens of milliseconds. */
  private static final int STEPS_MAX = 1_000_000;

  private record Claim(String host, Place place) {}

  /**
   * A path that an API does not get.
   *
   * @param owner the endpoint that has it; null if the search reached its step limit
   */
  record Taken(PathPattern path, @Nullable Endpoint owner) {

    /** Describes the conflict. The owner is named only to administrators of its realm. */
    String told(Scope scope) {
      if (owner == null) {
        return "the path " + path + " overlaps too many paths of other realms";
      }
      return scope.contains(owner.realm())
          ? "the path " + path + " is served by the API " + owner.specification()
          : "the path " + path + " is taken";
    }
  }

  private final PathTable table;
  private final Map<Specification.Key, List<Claim>> served = new LinkedHashMap<>();
  private final Map<Specification.Key, List<Taken>> refused = new LinkedHashMap<>();

  PathClaims() {
    this(new PathTable());
  }

  private PathClaims(PathTable table) {
    this.table = table;
  }

  /** Gives each API the paths that no older one has. */
  static PathClaims of(Collection<Specification> all) {
    return of(all, new PathTable());
  }

  /** Like {@link #of(Collection)}, and fills an empty table. */
  static PathClaims of(Collection<Specification> all, PathTable table) {
    PathClaims pathClaims = new PathClaims(table);
    all.stream()
        .sorted(
            Comparator.comparing(Specification::since)
                .thenComparing(Specification::id)
                .thenComparing(specification -> specification.realm().text()))
        .forEach(pathClaims::add);
    return pathClaims;
  }

  /**
   * Gives an API the paths that are still free.
   *
   * @return the paths that it does not get
   */
  List<Taken> add(Specification specification) {
    List<Claim> own = new ArrayList<>();
    List<Taken> taken = new ArrayList<>();
    PathTable.Steps steps = new PathTable.Steps(STEPS_MAX);
    for (String host : specification.hosts()) {
      for (Place place : specification.places()) {
        Endpoint other = table.conflict(host, place, steps);
        if (steps.areUsedUp()) {
          taken.add(new Taken(place.pattern(), null));
        } else if (other == null) {
          table.add(host, place);
          own.add(new Claim(host, place));
        } else {
          taken.add(new Taken(place.pattern(), other));
        }
      }
    }
    served.put(specification.key(), own);
    if (!taken.isEmpty()) {
      refused.put(specification.key(), taken);
    }
    return taken;
  }

  /** Returns a copy without the given APIs. */
  PathClaims without(Set<Specification.Key> some) {
    PathClaims rest = new PathClaims();
    served.forEach(
        (key, pathClaims) -> {
          if (!some.contains(key)) {
            pathClaims.forEach(claim -> rest.table.add(claim.host, claim.place));
            rest.served.put(key, pathClaims);
          }
        });
    return rest;
  }

  /** Returns whether an API serves a path, ignoring the names of its parameters. */
  boolean has(Specification.Key key, String host, PathPattern path) {
    return served.getOrDefault(key, List.of()).stream()
        .anyMatch(claim -> claim.host.equals(host) && claim.place.pattern().isLike(path));
  }

  PathTable table() {
    return table;
  }

  /** Returns whether each API serves all its paths. */
  boolean isUncontested() {
    return refused.isEmpty();
  }

  /** Returns the paths that an API does not serve, most often because an older one does. */
  List<Taken> refused(Specification.Key key) {
    return refused.getOrDefault(key, List.of());
  }
}
