package io.starling.mqtt.persistent.state;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Divides a table's recent past into numbered periods, and remembers the position at which each
 * began. A node that has reached that position lacks only the mailboxes that were touched since.
 */
public final class ChangeHistory {

  private static final int PERIODS_MAX = 120;

  private record Start(int period, VersionVector position) {}

  private final Deque<Start> starts = new ArrayDeque<>();
  private int period;

  ChangeHistory() {}

  int period() {
    return period;
  }

  /** Starts a new period, unless the table's position is unchanged. */
  public void advance(VersionVector seen) {
    if (starts.isEmpty() || !starts.getLast().position().covers(seen)) {
      starts.addLast(new Start(++period, seen));
    }
    if (starts.size() > PERIODS_MAX) {
      starts.removeFirst();
    }
  }

  /** Drops all periods, because the table's position has advanced without any changes. */
  public void clear() {
    starts.clear();
  }

  /** Returns the first period that may have changes beyond a position, or 0 if that is unknown. */
  public int firstPeriodAfter(VersionVector position) {
    return starts.reversed().stream()
        .filter(start -> position.covers(start.position()))
        .mapToInt(Start::period)
        .findFirst()
        .orElse(0);
  }
}
