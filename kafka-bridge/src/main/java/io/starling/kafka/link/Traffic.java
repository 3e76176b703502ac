package io.starling.kafka.link;

import io.starling.kafka.feature.KafkaMetrics;
import io.starling.kit.Metric;
import io.starling.kit.report.LossCause;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The counters of one document's rules on this node.
 *
 * <p>Threads: safe for all.
 */
public final class Traffic {

  private static final String SEE_STATUS = "see the last error in starling kafka status";

  private static final LossCause NOT_SPOOLED =
      LossCause.live(
          "not_spooled",
          "Kafka was unreachable, and the event could not be written to disk",
          "repair the connection, and check the disk");

  private static final LossCause DAMAGED =
      LossCause.durable("damaged", "events in the spool are damaged", "check the disk");

  private static final LossCause EXPIRED =
      LossCause.durable(
          "expired",
          "Kafka deleted the records before the rule read them",
          "raise the Kafka topic's retention, or find out why the rule lags");

  /** What is counted; the metric's help text describes each count. */
  @SuppressWarnings("ImmutableEnumChecker") // A metric copies its labels.
  public enum Count {
    SENT(KafkaMetrics.SENT),
    SENT_BYTES(KafkaMetrics.SENT_BYTES),
    SENT_MILLIS(KafkaMetrics.SENT_MILLIS),
    SEND_ERRORS(
        KafkaMetrics.SEND_ERRORS,
        LossCause.live(
            "send_failed",
            "Kafka refused the record, or the message lacks a value that the rule needs",
            SEE_STATUS)),
    SPOOLED(KafkaMetrics.SPOOLED),
    DROPPED(
        KafkaMetrics.DROPPED,
        LossCause.durable(
            "spool_full",
            "Kafka was unreachable, and the spool had no room for the events",
            "repair the connection, or raise the size of its spool")),
    REFUSED(
        KafkaMetrics.REFUSED,
        LossCause.live(
            "queue_full",
            "too many messages were waiting for Kafka",
            "send fewer messages, or find out why Kafka is slow")),
    SKIPPED_ADDRESSED(
        KafkaMetrics.SKIPPED_ADDRESSED,
        LossCause.receiverLists(
            "if Kafka needs these events, set the rule's option ignore_receiver_lists")),
    SKIPPED_RELAYED(
        KafkaMetrics.SKIPPED_RELAYED,
        LossCause.skip(
            "relayed",
            "skipped, because the events came from Kafka or RabbitMQ, or are dead letters",
            "this prevents loops; if Kafka needs these events, have a client publish them again")),
    RECEIVED(KafkaMetrics.RECEIVED),
    RECEIVED_BYTES(KafkaMetrics.RECEIVED_BYTES),
    UNREADABLE(
        KafkaMetrics.UNREADABLE,
        LossCause.live(
            "unreadable", "the Kafka record cannot be converted to a WAMP message", SEE_STATUS)),
    CALLS(KafkaMetrics.CALLS),
    CALL_TIMEOUTS(KafkaMetrics.CALL_TIMEOUTS),
    LATE_REPLIES(KafkaMetrics.LATE_REPLIES),
    HELD_UP(KafkaMetrics.HELD_UP);

    private final Metric metric;
    private final @Nullable LossCause cause;

    Count(Metric metric) {
      this(metric, null);
    }

    Count(Metric metric, @Nullable LossCause cause) {
      this.metric = metric;
      this.cause = cause;
    }

    /** Returns the metric that exports the count. */
    public Metric metric() {
      return metric;
    }
  }

  private final Map<Count, LongAdder> counts = new EnumMap<>(Count.class);
  private final ObjLongConsumer<LossCause> losses;
  private final RefusedTopics refusedTopics = new RefusedTopics();
  private volatile @Nullable String lastError;

  /** Creates zeroed counters. Lost and skipped messages are also reported to {@code losses}. */
  public Traffic(ObjLongConsumer<LossCause> losses) {
    this.losses = losses;
    for (Count count : Count.values()) {
      counts.put(count, new LongAdder());
    }
  }

  /** Returns the topics to which the rules cannot write. */
  public RefusedTopics refusedTopics() {
    return refusedTopics;
  }

  public void add(Count count, long number) {
    add(count, count.cause, number);
  }

  /** Counts an event that neither Kafka nor the spool has taken. */
  public void notSpooled() {
    add(Count.DROPPED, NOT_SPOOLED, 1);
  }

  /** Counts spooled events that cannot be read. */
  public void damaged(long events) {
    losses.accept(DAMAGED, events);
  }

  /** Counts records that Kafka deleted before they were read. */
  public void expired(long records) {
    losses.accept(EXPIRED, records);
  }

  private void add(Count count, @Nullable LossCause cause, long number) {
    LongAdder adder = counts.get(count);
    if (adder != null) {
      adder.add(number);
    }
    if (cause != null) {
      losses.accept(cause, number);
    }
  }

  /** Counts a failure, and stores its reason as the last error. */
  public void failed(Count count, String reason) {
    add(count, 1);
    lastError = reason;
  }

  public long get(Count count) {
    LongAdder adder = counts.get(count);
    return adder == null ? 0 : adder.sum();
  }

  /** Returns the reason of the last failure, or null. */
  public @Nullable String lastError() {
    return lastError;
  }
}
