package io.starling.cluster.antientropy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.function.Predicate;

/** Takes nodes in turns, a few at a time, so that periodic traffic does not grow with a cluster. */
final class Turns {

  /** The maximum number of nodes in one turn. */
  static final int SIZE = 16;

  private UUID last;

  /** Starts after a node's own id, so that different nodes choose different partners. */
  Turns(UUID self) {
    this.last = self;
  }

  /** Returns the next nodes that meet a condition. */
  <T> List<UUID> next(NavigableMap<UUID, T> nodes, Predicate<T> condition) {
    List<UUID> turn = new ArrayList<>();
    for (Map<UUID, T> part : List.of(nodes.tailMap(last, false), nodes.headMap(last, true))) {
      for (var each = part.entrySet().iterator(); turn.size() < SIZE && each.hasNext(); ) {
        Map.Entry<UUID, T> node = each.next();
        if (condition.test(node.getValue())) {
          turn.add(node.getKey());
        }
      }
    }
    if (!turn.isEmpty()) {
      last = turn.getLast();
    }
    return turn;
  }
}
