package io.starling.cluster.liveness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Limits the reports about suspects that a node sends and forwards. An overloaded cluster, where
 * every heartbeat and report is late, must not add to its own load.
 */
final class RecentReports {

  /** Longer than any delay on a link that stays up, in units of the pause. */
  private static final int NUMBER_LIFETIME = 30;

  private final long pause;
  private final Map<UUID, Long> suspects = new HashMap<>();
  private final Map<Long, Long> numbers = new HashMap<>();

  /** Takes the time between two of this node's reports about one suspect. */
  RecentReports(Duration pause) {
    this.pause = pause.toNanos();
  }

  /** Returns whether this node must wait before it reports a suspect. */
  boolean covers(UUID suspect) {
    return suspects.containsKey(suspect);
  }

  /** Records a report, and returns the suspects to act on. A late copy has none. */
  List<UUID> add(long number, Collection<UUID> nodes, long now) {
    List<UUID> news = new ArrayList<>();
    if (numbers.putIfAbsent(number, now) == null) {
      for (UUID node : nodes) {
        // Half the pause, so that the next report counts even if the last one arrived late.
        Long last = suspects.get(node);
        if (last == null || now - last >= pause / 2) {
          suspects.put(node, now);
          news.add(node);
        }
      }
    }
    return news;
  }

  void expire(long now) {
    suspects.values().removeIf(at -> now - at >= pause);
    numbers.values().removeIf(at -> now - at >= NUMBER_LIFETIME * pause);
  }
}
