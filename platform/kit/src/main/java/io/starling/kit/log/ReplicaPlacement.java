package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Orders the nodes that could store a replica. */
final class ReplicaPlacement {

  /** Zones whose round trips differ by less than this, plus a quarter, count as equally near. */
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private ReplicaPlacement() {}

  /** Orders the nodes differently for each sequence, so that replicas are spread evenly. */
  static int rank(RemoteNode node, long sequence) {
    return new SplittableRandom(sequence + node.name().hashCode()).nextInt();
  }

  /** Returns the candidates that an origin's confirmations wait for. The best ones come first. */
  static <T> List<T> choose(List<T> candidates, Function<T, RemoteNode> node, Quorum quorum) {
    List<T> nearFirst =
        quorum.zones() == ZoneRule.ASYNC ? candidates : putDistantZonesLast(candidates, node);
    List<T> ordered = spreadOverZones(nearFirst, node, true);
    int limit = quorum.replicas();
    if (quorum.zones() == ZoneRule.ASYNC) {
      ordered.sort(Comparator.comparing(candidate -> !node.apply(candidate).isInSameZone()));
    } else if (quorum.zones() == ZoneRule.STRICT
        && ordered.stream().map(node).allMatch(RemoteNode::isInSameZone)) {
      limit--; // One replica is reserved for another zone.
    }
    return ordered.subList(0, Math.min(limit, ordered.size()));
  }

  /**
   * Moves the candidates back whose zone is clearly farther away than the nearest other zone, and
   * keeps the order otherwise. Nodes without a zone, and zones without a measurement, do not move.
   */
  private static <T> List<T> putDistantZonesLast(List<T> candidates, Function<T, RemoteNode> node) {
    Map<String, Long> roundTrips = new HashMap<>();
    for (T candidate : candidates) {
      RemoteNode there = node.apply(candidate);
      long roundTrip = there.minRoundTripNanos();
      if (roundTrip > 0 && !there.zone().isEmpty() && !there.isInSameZone()) {
        roundTrips.merge(there.zone(), roundTrip, Math::min);
      }
    }
    if (roundTrips.size() < 2) {
      return candidates;
    }
    long nearest = Collections.min(roundTrips.values());
    long limit = nearest + nearest / 4 + TOLERANCE_NANOS;
    List<T> ordered = new ArrayList<>(candidates);
    ordered.sort(
        Comparator.comparing(it -> roundTrips.getOrDefault(node.apply(it).zone(), 0L) > limit));
    return ordered;
  }

  /** A node without a zone counts as a zone of its own. */
  static long countZones(List<RemoteNode> nodes) {
    return nodes.stream()
        .map(node -> node.zone().isEmpty() ? node : node.zone())
        .distinct()
        .count();
  }

  /**
   * Moves the first candidate of each zone to the front, and keeps the order otherwise. A node
   * without a zone counts as a zone of its own.
   *
   * @param isStoredHere whether this node keeps the entries, so that its zone is covered
   */
  static <T> List<T> spreadOverZones(
      List<T> candidates, Function<T, RemoteNode> node, boolean isStoredHere) {
    Set<String> covered = new HashSet<>();
    List<T> first = new ArrayList<>();
    List<T> rest = new ArrayList<>();
    for (T candidate : candidates) {
      RemoteNode there = node.apply(candidate);
      boolean addsZone =
          there.zone().isEmpty()
              || (!(isStoredHere && there.isInSameZone()) && covered.add(there.zone()));
      (addsZone ? first : rest).add(candidate);
    }
    first.addAll(rest);
    return first;
  }
}
