package io.starling.kafka.feature;

import io.starling.administration.AdminCall;
import io.starling.kit.RealmStore;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Subject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The result of {@code kafka.status}. Every node runs every rule, so it adds up their rows. */
final class RuleStatus {

  static final String FIELDS =
      """
      {
        sent: integer, received: integer, send_errors: integer, skipped_addressed: integer,
        skipped_relayed: integer, unreadable: integer, last_error: string | null,
        lost: {*: integer},
        consumers: KafkaConsumer {topics: string[], group: string, state: string,
          partitions: string[], lag: integer, node: string}[],
        connections: {*: {spool_bytes: integer, away: boolean} | string}
      }
      """;

  private RuleStatus() {}

  static List<Map<Object, @Nullable Object>> ofAllNodes(
      ClusterReport status, RealmStore realms, AdminCall call) {
    NodeAnswers answers = status.askFor(call);
    Map<String, Map<Object, @Nullable Object>> rows = new TreeMap<>();
    for (Object report : answers.byNode().values()) {
      for (Object each : (List<?>) report) {
        Map<?, ?> row = (Map<?, ?>) each;
        String id = String.valueOf(row.get("id"));
        rows.put(id, add(rows.getOrDefault(id, Map.of()), row));
      }
    }
    rows.forEach(
        (id, row) ->
            row.put(
                "lost", realms.losses().byCause(new Subject(realms.masterRealm(), "kafka", id))));
    return List.copyOf(rows.values());
  }

  /** Adds numbers, joins lists, and keeps a flag or a string that any node has set. */
  static Map<Object, @Nullable Object> add(Map<?, ?> one, Map<?, ?> other) {
    Map<Object, @Nullable Object> sum = new LinkedHashMap<>(one);
    other.forEach((key, value) -> sum.put(key, addValues(sum.get(key), value)));
    JobStatus.combinedState(List.of(one, other)).ifPresent(state -> sum.put("state", state));
    return sum;
  }

  private static @Nullable Object addValues(@Nullable Object one, @Nullable Object other) {
    return switch (other) {
      case Number added when one instanceof Number count -> count.longValue() + added.longValue();
      case Boolean added when one instanceof Boolean flag -> flag || added;
      case List<?> added when one instanceof List<?> list ->
          Stream.concat(list.stream(), added.stream()).toList();
      case Map<?, ?> added -> one instanceof Map<?, ?> map ? add(map, added) : added;
      case null, default -> one == null ? other : one;
    };
  }
}
