package io.starling.events.consumer;

import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.progress.Report.State;
import io.starling.events.consumer.running.Consumers;
import io.starling.events.consumer.running.Snapshot;
import io.starling.kit.attempt.ErrorText;
import io.starling.kit.report.JobStatus;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The status that {@code get} and {@code list} add to a consumer's settings. */
final class ConsumerView {

  static final Set<String> KEYS =
      Set.of(
          "created_by",
          "protected",
          "node",
          "pending",
          "in_flight",
          "retrying",
          "next_attempt",
          "delayed",
          "dead_letters",
          "rate",
          "oldest_pending_seconds",
          "behind_since",
          "missed",
          "missed_by_cause",
          "skipped",
          "waits",
          "last_error",
          "last_error_at");

  static final String SHAPE =
      """
      ConsumerProgress {
        paused: boolean, node: string | null, pending: integer, in_flight: integer,
        retrying: integer, next_attempt: instant | null, delayed: integer, dead_letters: integer,
        rate: number, oldest_pending_seconds: integer | null, behind_since: instant | null,
        missed: integer, missed_by_cause: {*: integer}, skipped: integer, waits: string | null,
        last_error: string | null, last_error_at: instant | null
      }
      """;

  private ConsumerView() {}

  /** Returns a row of {@code consumer.status}. */
  static Map<String, @Nullable Object> status(
      Consumers consumers, Definition definition, Snapshot numbers) {
    Map<String, @Nullable Object> row = of(consumers, definition, numbers);
    return JobStatus.of(
            ConsumerAlarms.status(definition, numbers), numbers.pending(), (Long) row.get("missed"))
        .addTo(row);
  }

  /** Returns the status without the worker's error message, which often quotes a payload. */
  static Map<String, @Nullable Object> of(
      Consumers consumers, Definition definition, Snapshot numbers) {
    State state = numbers.state();
    Map<String, Long> missed = new TreeMap<>(consumers.losses().byCause(definition.subject()));
    if (state.carriedExpired() > 0) {
      missed.merge(Missed.EXPIRED.label(), state.carriedExpired(), Long::sum);
    }
    String error = state.lastError();
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("paused", definition.isPaused());
    view.put("node", definition.isPaused() ? null : consumers.scheduler().owner(definition.id()));
    view.put("pending", numbers.pending());
    view.put("in_flight", numbers.inFlight());
    view.put("retrying", numbers.retrying());
    long next = definition.isPaused() ? 0 : numbers.nextAttemptMillis();
    view.put("next_attempt", next == 0 ? null : Instant.ofEpochSecond(next / 1_000).toString());
    view.put("delayed", Math.min(numbers.pending(), state.activity().delayed()));
    view.put("dead_letters", numbers.deadLetters());
    view.put("rate", numbers.rate());
    long oldest = numbers.oldestMillis();
    view.put("oldest_pending_seconds", oldest == 0 ? null : numbers.oldestSeconds());
    view.put("behind_since", oldest == 0 ? null : Instant.ofEpochMilli(oldest).toString());
    view.put("missed", missed.values().stream().mapToLong(Long::longValue).sum());
    view.put("missed_by_cause", missed);
    view.put("skipped", consumers.losses().skipped(definition.subject()));
    view.put(
        "waits",
        switch (definition.pause()) {
          case NONE -> state.waits();
          case BY_OPERATOR -> "until it is resumed";
          case BY_WORKER -> ConsumerAlarms.pausedByWorker(definition);
        });
    view.put("last_error", error == null ? null : ErrorText.withoutMessage(error));
    long failed = state.lastErrorMillis();
    view.put("last_error_at", failed == 0 ? null : Instant.ofEpochMilli(failed).toString());
    return view;
  }
}
