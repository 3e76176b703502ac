package io.starling.events.consumer;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The events that a consumer has lost. Immutable.
 *
 * @param byCause the number of events for each cause
 * @param latestMillis when the last loss was counted, in milliseconds since 1970; 0 if unknown
 */
record Missed(SortedMap<String, Long> byCause, long latestMillis) {

  /** The history dropped the event at its time, size or event limit. */
  static final String EXPIRED = "expired";

  /** The consumer had read the event, but could not read it again for a retry. */
  static final String UNREADABLE = "unreadable";

  static final Missed NONE = new Missed(new TreeMap<>(), 0);

  private static final Duration ALARM_TIME = Duration.ofHours(1);

  /** Copies the counts. */
  Missed {
    byCause = Collections.unmodifiableSortedMap(new TreeMap<>(byCause));
  }

  long total() {
    return byCause.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns whether the last loss is recent enough to raise the alarm. */
  boolean isRecent(long nowMillis) {
    return nowMillis - latestMillis < ALARM_TIME.toMillis();
  }

  Missed plus(String cause, long events, long nowMillis) {
    SortedMap<String, Long> counts = new TreeMap<>(byCause);
    counts.merge(cause, events, Long::sum);
    return new Missed(counts, nowMillis);
  }

  /** Combines two nodes' views of the same counts. */
  Missed merged(Missed other) {
    SortedMap<String, Long> counts = new TreeMap<>(byCause);
    for (Map.Entry<String, Long> count : other.byCause.entrySet()) {
      counts.merge(count.getKey(), count.getValue(), Math::max);
    }
    return new Missed(counts, Math.max(latestMillis, other.latestMillis));
  }
}
