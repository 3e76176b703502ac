package io.starling.kafka.feature;

import io.starling.kit.Metric;
import io.starling.kit.Metrics;

/** The metrics of the Kafka bridge. The label {@code rules} is the id of a rule set. */
public final class KafkaMetrics {

  static final Metrics ALL = new Metrics("starling.kafka");

  public static final Metric SENT =
      ALL.counter("sent", "Records that Kafka has acknowledged.", "rules");
  public static final Metric SENT_BYTES =
      ALL.counter("sent.bytes", "Total size of the acknowledged records' values.", "rules");
  public static final Metric SENT_MILLIS =
      ALL.counter(
          "sent.millis",
          "Total time from publication to acknowledgement, in milliseconds.",
          "rules");
  public static final Metric SEND_ERRORS =
      ALL.counter(
          "send.errors",
          "Events that Kafka refused, or that lack a value that the rule needs.",
          "rules");
  public static final Metric SPOOLED =
      ALL.counter("spooled", "Events that were spooled to disk.", "rules");
  public static final Metric DROPPED =
      ALL.counter("dropped", "Events dropped because the spool was full.", "rules");
  public static final Metric REFUSED =
      ALL.counter(
          "refused",
          "Publications and calls refused because too many were waiting for Kafka.",
          "rules");
  public static final Metric SKIPPED_ADDRESSED =
      ALL.counter(
          "skipped.addressed",
          "Events not written because their receiver lists exclude the rule.",
          "rules");
  public static final Metric SKIPPED_RELAYED =
      ALL.counter(
          "skipped.relayed",
          "Events not written because they came from Kafka or RabbitMQ, or are dead letters.",
          "rules");
  public static final Metric RECEIVED =
      ALL.counter("received", "Kafka records published as events.", "rules");
  public static final Metric RECEIVED_BYTES =
      ALL.counter("received.bytes", "Total size of the received records' values.", "rules");
  public static final Metric UNREADABLE =
      ALL.counter("unreadable", "Records that could not be converted to an event.", "rules");
  public static final Metric CALLS = ALL.counter("calls", "Calls sent over Kafka.", "rules");
  public static final Metric CALL_TIMEOUTS =
      ALL.counter("call.timeouts", "Calls over Kafka that timed out.", "rules");
  public static final Metric LATE_REPLIES =
      ALL.counter(
          "late.replies",
          "Replies that arrived after their call had ended, including duplicates.",
          "rules");
  public static final Metric HELD_UP =
      ALL.counter(
          "held.up",
          "Times that a partition was paused because of slow subscribers or a busy router.",
          "rules");
  public static final Metric OPEN_CALLS =
      ALL.gauge("open.calls", "Calls waiting for a reply.", "rules");
  public static final Metric LAG =
      ALL.gauge("lag", "Unread records in the partitions assigned to this node.", "rules");
  public static final Metric RETRIES =
      ALL.counter(
          "retries", "Records resent because Kafka did not acknowledge them.", "connection");
  public static final Metric WAITING_BYTES =
      ALL.gauge(
          "waiting.bytes", "Memory used by events waiting to be sent to Kafka.", "connection");
  public static final Metric SPOOL_BYTES =
      ALL.gauge("spool.bytes", "Disk space used by events waiting for Kafka.", "connection");

  private KafkaMetrics() {}
}
