package io.starling.cluster.liveness;

import java.time.Duration;
import java.util.ArrayList;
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

  private static final int BATCHES_PER_TICK = 5;

  private final long pause;
  private final Map<UUID, Long> suspects = new HashMap<>();
  private final Map<Long, Long> numbers = new HashMap<>();
  private final List<Suspicion> unsent = new ArrayList<>();
  private int batches;

  /** Takes the time between two of this node's reports about one suspect. */
  RecentReports(Duration pause) {
    this.pause = pause.toNanos();
  }

  /** Returns whether this node must wait before it reports a suspect. */
  boolean covers(UUID suspect) {
    return suspects.containsKey(suspect);
  }

  /** Records a report, and returns whether it is new. A late copy is not. */
  boolean add(Suspicion report, long now) {
    // Half the pause, so that the next report counts even if the last one arrived late.
    Long last = suspects.get(report.node());
    if (numbers.putIfAbsent(report.number(), now) != null
        || (last != null && now - last < pause / 2)) {
      return false;
    }
    suspects.put(report.node(), now);
    unsent.add(report);
    return true;
  }

  /** Returns the reports to forward now. In a burst, they wait for the next tick. */
  List<Suspicion> nextBatch() {
    if (unsent.isEmpty() || batches == BATCHES_PER_TICK) {
      return List.of();
    }
    batches++;
    List<Suspicion> batch = List.copyOf(unsent);
    unsent.clear();
    return batch;
  }

  void tick(long now) {
    batches = 0;
    suspects.values().removeIf(at -> now - at >= pause);
    numbers.values().removeIf(at -> now - at >= NUMBER_LIFETIME * pause);
  }
}
