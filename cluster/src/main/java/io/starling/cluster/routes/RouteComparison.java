package io.starling.cluster.routes;

import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/**
 * Finds the difference between the routes that are held, and those that should be. It keeps eight
 * bytes for each held route, so a node can compare millions of routes.
 *
 * <p>Threads: belongs to one thread.
 */
final class RouteComparison {

  /** Routes with their realms. Every visit must yield the same routes. */
  @FunctionalInterface
  interface HeldRoutes {
    void forEach(BiConsumer<Uri, Route> visitor);
  }

  private final HeldRoutes held;
  private final long[] hashes;
  private final BitSet matched = new BitSet();
  private final Map<Uri, RouteCorrection> corrections = new LinkedHashMap<>();
  private long expected;

  RouteComparison(HeldRoutes held) {
    LongStream.Builder all = LongStream.builder();
    held.forEach((realm, route) -> all.add(RouteHash.of(realm, route)));
    this.held = held;
    this.hashes = all.build().toArray();
    Arrays.sort(hashes);
  }

  /** Adds a route that should be held. */
  void expect(Uri realm, Route route) {
    expected++;
    if (!match(realm, route)) {
      correctionOf(realm).missing().add(route);
    }
  }

  /** Returns how often {@link #expect} was called. */
  long expected() {
    return expected;
  }

  /** Returns the difference, once all routes have been passed to {@link #expect}. */
  List<RouteCorrection> finish() {
    if (matched.cardinality() < hashes.length) {
      held.forEach(
          (realm, route) -> {
            if (match(realm, route)) {
              correctionOf(realm).stale().add(route);
            }
          });
    }
    return List.copyOf(corrections.values());
  }

  /** Marks one unmatched occurrence of a route's hash, and returns whether there was one. */
  private boolean match(Uri realm, Route route) {
    long hash = RouteHash.of(realm, route);
    int first = Arrays.binarySearch(hashes, hash);
    while (first > 0 && hashes[first - 1] == hash) {
      first--;
    }
    for (int i = first; i >= 0 && i < hashes.length && hashes[i] == hash; i++) {
      if (!matched.get(i)) {
        matched.set(i);
        return true;
      }
    }
    return false;
  }

  private RouteCorrection correctionOf(Uri realm) {
    return corrections.computeIfAbsent(
        realm, _ -> new RouteCorrection(realm, new ArrayList<>(), new ArrayList<>()));
  }
}
