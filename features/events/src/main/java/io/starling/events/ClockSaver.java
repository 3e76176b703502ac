package io.starling.events;

import io.starling.kit.log.LocalLog;
import io.starling.kit.log.ReplicatedLog;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Saves the {@link RetentionClock} only after events were added or have expired, so that an idle
 * node writes nothing. A crash sets the clock back to the last save, at which the same events were
 * readable.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
final class ClockSaver {

  private record Extent(long sequence, long first, long latest) {}

  private final RetentionClock clock;
  private Set<Extent> saved = Set.of();

  ClockSaver(RetentionClock clock) {
    this.clock = clock;
  }

  synchronized void saveIfChanged(List<ReplicatedLog<?>> histories) {
    try {
      Set<Extent> current = readableIn(histories);
      if (!current.equals(saved) && clock.save()) {
        saved = current;
      }
    } catch (IOException _) { // The history's readers report it. Events may have expired.
      clock.save();
    }
  }

  private static Set<Extent> readableIn(List<ReplicatedLog<?>> histories) throws IOException {
    Set<Extent> readable = new HashSet<>();
    for (ReplicatedLog<?> history : histories) {
      long expiredBefore = history.local().expiredBeforeMillis();
      for (LocalLog log : history.local().open().toList()) {
        readable.add(new Extent(log.sequence(), log.firstUnexpired(expiredBefore), log.latest()));
      }
    }
    return readable;
  }
}
