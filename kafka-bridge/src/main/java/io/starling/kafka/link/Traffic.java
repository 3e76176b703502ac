package io.starling.kafka.link;

import io.starling.kafka.feature.KafkaMetrics;
import io.starling.kit.Metric;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * What the rules of a document have done on this node.
 *
 * <p>Threads: safe for all.
 */
public final class Traffic {

  /** What is counted; the metric's help text describes each count. */
  @SuppressWarnings("ImmutableEnumChecker") // A metric copies its labels.
  public enum Count {
    SENT(KafkaMetrics.SENT),
    SENT_BYTES(KafkaMetrics.SENT_BYTES),
    SENT_MILLIS(KafkaMetrics.SENT_MILLIS),
    SEND_ERRORS(KafkaMetrics.SEND_ERRORS),
    SPOOLED(KafkaMetrics.SPOOLED),
    DROPPED(KafkaMetrics.DROPPED),
    REFUSED(KafkaMetrics.REFUSED),
    RECEIVED(KafkaMetrics.RECEIVED),
    RECEIVED_BYTES(KafkaMetrics.RECEIVED_BYTES),
    UNREADABLE(KafkaMetrics.UNREADABLE),
    CALLS(KafkaMetrics.CALLS),
    CALL_TIMEOUTS(KafkaMetrics.CALL_TIMEOUTS),
    LATE_REPLIES(KafkaMetrics.LATE_REPLIES),
    HELD_UP(KafkaMetrics.HELD_UP);

    private final Metric metric;

    Count(Metric metric) {
      this.metric = metric;
    }

    /** Returns the metric that exports the count. */
    public Metric metric() {
      return metric;
    }
  }

  private final Map<Count, LongAdder> counts = new EnumMap<>(Count.class);
  private volatile @Nullable String lastError;

  /** Counts nothing yet. */
  public Traffic() {
    for (Count count : Count.values()) {
      counts.put(count, new LongAdder());
    }
  }

  /** Counts some. */
  public void add(Count count, long number) {
    LongAdder adder = counts.get(count);
    if (adder != null) {
      adder.add(number);
    }
  }

  /** Counts something that went wrong, and remembers why. */
  public void failed(Count count, String reason) {
    add(count, 1);
    lastError = reason;
  }

  /** Returns how many there were. */
  public long get(Count count) {
    LongAdder adder = counts.get(count);
    return adder == null ? 0 : adder.sum();
  }

  /** Returns what went wrong last; null when nothing did. */
  public @Nullable String lastError() {
    return lastError;
  }
}
