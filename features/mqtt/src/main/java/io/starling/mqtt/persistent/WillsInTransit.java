package io.starling.mqtt.persistent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The wills that this node has published, and that have not reached all nodes, by session. No
 * connection of such a session opens on any node, so its messages cannot overtake the will.
 */
final class WillsInTransit {

  private final Map<Long, Integer> counts = new HashMap<>();
  private final Map<Long, List<Runnable>> waiting = new HashMap<>();

  /** A will is being published. */
  void add(long id) {
    counts.merge(id, 1, Integer::sum);
  }

  /** A will has reached all nodes. */
  void remove(long id) {
    if (counts.merge(id, -1, (count, less) -> count == 1 ? null : count + less) == null) {
      List<Runnable> due = waiting.remove(id);
      if (due != null) {
        due.forEach(Runnable::run);
      }
    }
  }

  boolean contains(long id) {
    return counts.containsKey(id);
  }

  /** Runs an action when the wills of a session that has some have arrived. */
  void afterArrival(long id, Runnable action) {
    waiting.computeIfAbsent(id, _ -> new ArrayList<>()).add(action);
  }
}
