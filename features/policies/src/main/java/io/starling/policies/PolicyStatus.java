package io.starling.policies;

import io.starling.kit.report.Evidence;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.Status.State;
import io.starling.router.policy.PolicyCounts;
import io.starling.router.policy.PolicyCounts.Event;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds one node's report of a policy, and combines all reports into a {@code status} row. */
final class PolicyStatus {

  private static final String NO_CALLEE = "calls are waiting for a procedure that has no callee";

  private static final List<String> LABEL_COUNTS = List.of("results", "errors", "micros");

  static final String FIELDS =
      """
      {
        waiting: integer, results: integer, errors: integer, shed: integer, expired: integer,
        ejected: integer, waited: integer, retried: integer, retries_refused: integer,
        ejected_sessions: integer[],
        labels: {*: LabelCounts {results: integer, errors: integer, micros: integer}}
      }
      """;

  private PolicyStatus() {}

  static Evidence evidence(PolicyCounts counts) {
    return new Evidence()
        .obstacle(counts.isStarved() ? NO_CALLEE : null)
        .items(counts.retryBudget().openCalls());
  }

  static Map<String, Object> report(PolicyCounts counts) {
    Map<String, Object> labels = new HashMap<>();
    counts
        .variants()
        .forEach(
            (label, variant) ->
                labels.put(
                    label,
                    Map.of(
                        "results", variant.results().sum(),
                        "errors", variant.errors().sum(),
                        "micros", TimeUnit.NANOSECONDS.toMicros(variant.nanos().sum()))));
    return Map.of(
        "state", evidence(counts).state().label(),
        "waiting", (long) counts.waiting(),
        "waited", counts.count(Event.WAITED),
        "shed", counts.count(Event.SHED),
        "expired", counts.count(Event.EXPIRED),
        "retried", counts.count(Event.RETRIED),
        "retries_refused", counts.count(Event.RETRY_REFUSED),
        "ejected", counts.ejected(System.nanoTime()),
        "labels", labels);
  }

  static Map<String, Object> combine(List<Map<?, ?>> reports) {
    Map<String, Map<String, Long>> labels = labels(reports);
    List<?> ejected =
        reports.stream()
            .flatMap(
                report -> (report.get("ejected") instanceof List<?> ids ? ids : List.of()).stream())
            .distinct()
            .toList();
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("state", JobStatus.combinedState(reports).orElse(State.IDLE.label()));
    row.put("waiting", sum(reports, "waiting"));
    row.put("results", sum(labels.values(), "results"));
    row.put("errors", sum(labels.values(), "errors"));
    row.put("shed", sum(reports, "shed"));
    row.put("expired", sum(reports, "expired"));
    row.put("ejected", (long) ejected.size());
    for (String count : List.of("waited", "retried", "retries_refused")) {
      row.put(count, sum(reports, count));
    }
    row.put("ejected_sessions", ejected);
    row.put("labels", labels);
    return row;
  }

  /** Adds the fields of a {@link JobStatus} to a combined row. */
  static void complete(Map<String, @Nullable Object> row) {
    if (State.BLOCKED.label().equals(row.get("state"))) {
      row.putIfAbsent("problem", NO_CALLEE);
    }
    JobStatus.complete(row, "waiting", sum(List.of(row), "shed") + sum(List.of(row), "expired"));
  }

  /** Returns the row of a policy that has no document, as long as calls wait under it. */
  static Optional<Map<String, @Nullable Object>> ofDeleted(String name, List<Map<?, ?>> reports) {
    if (sum(reports, "waiting") == 0) {
      return Optional.empty();
    }
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("name", name);
    row.putAll(combine(reports));
    row.put("state", "deleted");
    return Optional.of(row);
  }

  private static Map<String, Map<String, Long>> labels(List<Map<?, ?>> reports) {
    Map<String, Map<String, Long>> labels = new TreeMap<>();
    for (Map<?, ?> report : reports) {
      if (report.get("labels") instanceof Map<?, ?> ofNode) {
        ofNode.forEach(
            (label, counts) -> {
              Map<String, Long> sums =
                  labels.computeIfAbsent(String.valueOf(label), _ -> new LinkedHashMap<>());
              LABEL_COUNTS.forEach(key -> sums.merge(key, number(counts, key), Long::sum));
            });
      }
    }
    return labels;
  }

  private static long sum(Collection<?> rows, String key) {
    return rows.stream().mapToLong(row -> number(row, key)).sum();
  }

  private static long number(Object row, String key) {
    return row instanceof Map<?, ?> map && map.get(key) instanceof Number n ? n.longValue() : 0;
  }
}
