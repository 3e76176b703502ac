package io.starling.events;

import io.starling.router.port.RemoteNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Orders the candidates for replicas so that the first ones cover as many zones as possible. */
final class ZoneSpread {

  private ZoneSpread() {}

  /**
   * Moves the first candidate of each zone to the front, and keeps the order otherwise. A node
   * without a zone counts as a zone of its own.
   *
   * @param isStoredHere whether this node keeps a replica, so that its zone is covered
   */
  static <T> List<T> order(List<T> candidates, Function<T, RemoteNode> node, boolean isStoredHere) {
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
