package io.starling.kafka.out;

import io.starling.kafka.rule.OutgoingRule;
import io.starling.router.port.Outlet;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Told;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One rule's acknowledgement to a waiting publisher. The first outcome wins.
 *
 * <p>Threads: safe for all.
 */
final class KafkaReceipt {

  private static final Uri FAILED = Uri.of("starling.error.kafka_failed");

  /** Longer than a healthy round trip, so that a healthy Kafka causes no disk writes. */
  static final Duration ROUND_TRIP_MAX = Duration.ofMillis(100);

  private static final long DISK_SECONDS = 10;

  private static final Failure UNSTORED =
      Failure.unstored("the event was delivered, but neither Kafka nor the spool has confirmed it");

  private final CompletableFuture<@Nullable Failure> outcome = new CompletableFuture<>();
  private final OutgoingRule rule;

  /** An MQTT 3 client would repeat a failed message endlessly, so by default it gets no error. */
  private final boolean reportsFailure;

  KafkaReceipt(OutgoingRule rule, Outlet.Outgoing event) {
    this.rule = rule;
    this.reportsFailure = rule.isConfirmed() || !event.told().attributes().containsKey(Told.MQTT);
  }

  CompletableFuture<@Nullable Failure> outcome() {
    return outcome;
  }

  /** Returns whether the publisher waits for Kafka itself, not just for the spool. */
  boolean needsKafka() {
    return rule.isConfirmed();
  }

  /** Reports that Kafka has the record, or why it never will. */
  void settle(@Nullable String failure) {
    outcome.complete(failure != null && reportsFailure ? new Failure(FAILED, failure) : null);
  }

  /** Reports Kafka's refusal; false if the publisher has its answer already, or gets no errors. */
  boolean reject(String reason) {
    return reportsFailure && outcome.complete(new Failure(FAILED, reason));
  }

  /** Reports that the record is in the spool, for a reason such as "Kafka is unreachable". */
  void spooled(String reason) {
    outcome.complete(
        needsKafka()
            ? new Failure(
                WampUris.DEFERRED, reason + "; the event will be delivered to Kafka later")
            : null);
  }

  /** Fails unless the spool or Kafka confirms the record soon. */
  void limitWait() {
    outcome.completeOnTimeout(UNSTORED, DISK_SECONDS, TimeUnit.SECONDS);
  }

  /** Runs an action, which must not block, if Kafka takes too long. */
  void whenOverdue(Runnable overdue) {
    Duration patience = needsKafka() ? rule.patience() : ROUND_TRIP_MAX;
    CompletableFuture<Void> _ =
        outcome
            .<Runnable>thenApply(_ -> () -> {})
            .completeOnTimeout(overdue, patience.toMillis(), TimeUnit.MILLISECONDS)
            .thenAccept(Runnable::run);
  }
}
