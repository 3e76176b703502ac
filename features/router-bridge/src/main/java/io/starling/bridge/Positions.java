package io.starling.bridge;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The positions of a span's durable entries.
 *
 * <p>Threads: safe for all.
 */
final class Positions {

  private final Map<DurableEntry, Progress> all = new HashMap<>();

  /**
   * Continues from saved positions.
   *
   * @param saved an earlier result of {@link #toSave}
   * @param now where a new outgoing entry starts; a new incoming one uses the remote clock
   */
  Positions(SpanDocument shared, Map<String, String> saved, Instant now) {
    for (DurableEntry entry : DurableEntry.allOf(shared)) {
      String position = saved.get(entry.key());
      boolean startsNow = position == null && entry.direction() == Direction.OUT;
      all.put(entry, new Progress(startsNow ? now.toString() : position));
    }
  }

  Progress of(DurableEntry entry) {
    return Objects.requireNonNull(all.get(entry));
  }

  /** Returns the positions that are known, by {@link DurableEntry#key}. */
  Map<String, String> toSave() {
    Map<String, String> positions = new TreeMap<>();
    all.forEach((entry, progress) -> positions.compute(entry.key(), (_, _) -> progress.place()));
    return positions;
  }
}
