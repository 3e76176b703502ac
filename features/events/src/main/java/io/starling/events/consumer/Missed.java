package io.starling.events.consumer;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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

  /** An administrator deleted the only history that had the event. */
  static final String HISTORY_DELETED = "history_deleted";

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

  /** Adds the counts to the stored form of a report or definition. */
  void writeTo(Map<String, @Nullable Object> form) {
    form.put("missed", total());
    form.put("missed_by_cause", byCause);
    form.put("missed_at", latestMillis);
  }

  /** Older nodes count only expired events, and write only their total and only in reports. */
  static Missed read(Map<?, ?> form) {
    if (form.get("missed_by_cause") instanceof Map<?, ?> written) {
      TreeMap<String, Long> byCause = new TreeMap<>();
      written.forEach((cause, events) -> byCause.put((String) cause, (Long) events));
      return new Missed(byCause, (Long) Objects.requireNonNull(form.get("missed_at")));
    }
    return form.get("missed") instanceof Long total && total > 0
        ? NONE.plus(EXPIRED, total, 0)
        : NONE;
  }

  /** Describes a cause. */
  static String text(String cause) {
    return switch (cause) {
      case EXPIRED -> "the events expired before the consumer read them";
      case HISTORY_DELETED -> "the history was deleted before the consumer read the events";
      default -> "the consumer could not read the events again for a retry";
    };
  }

  /** Returns what prevents further losses of a cause. */
  static String remedy(String cause) {
    return cause.equals(HISTORY_DELETED)
        ? "let consumers catch up before you delete their history"
        : "raise the history's limits, or set full: refuse";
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
