package io.starling.node.monitoring;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Merges the alarms of all nodes into one list, in which consequences follow their cause. It uses
 * this node's declarations.
 */
public final class ClusterAlarms {
  /** Each node counts the whole cluster's items for this alarm, but at a different moment. */
  private static final String SHARED_COUNT = "data_under_replicated";

  /** The shape of an item of {@link #list}. */
  public static final String SHAPE =
      """
      Alarm {
        nodes: string[], caused_by?: string,
        ...RaisedAlarm {name: string, subject: string, severity: string, raised_at: integer,
          summary?: string, text: string}
      }
      """;

  private record Key(String name, String subject, String text) {}

  private record Raised(String node, Map<?, ?> view) {
    Key key() {
      String name = "" + view.get("name");
      String text = name.equals(SHARED_COUNT) ? "" : "" + view.get("text");
      return new Key(name, "" + view.get("subject"), text);
    }

    boolean isCritical() {
      return "critical".equals(view.get("severity"));
    }
  }

  private final Map<String, List<AlarmCause>> causes = new HashMap<>();
  private final List<Raised> all = new ArrayList<>();
  private final Map<String, List<Raised>> byName;

  private ClusterAlarms(List<Condition> conditions, Map<String, List<?>> byNode) {
    conditions.forEach(condition -> causes.put(condition.name(), condition.causes()));
    byNode.forEach(
        (node, views) -> views.forEach(view -> all.add(new Raised(node, (Map<?, ?>) view))));
    all.sort(Comparator.comparing(Raised::isCritical).reversed());
    byName = group(all, alarm -> alarm.key().name());
  }

  /**
   * Returns the rows of {@code starling.alarm.list}, critical causes first. An alarm that several
   * nodes raise with the same text and cause is listed once.
   *
   * @param byNode the {@link Alarm#view views} of each node's alarms
   */
  public static List<Map<Object, Object>> list(
      List<Condition> conditions, Map<String, List<?>> byNode) {
    return new ClusterAlarms(conditions, byNode).rows();
  }

  private List<Map<Object, Object>> rows() {
    List<Map<Object, Object>> rows = new ArrayList<>();
    group(all, alarm -> rootOf(alarm).key())
        .forEach(
            (root, related) -> {
              rows.add(row(related.stream().filter(it -> it.key().equals(root)).toList()));
              List<Raised> consequences =
                  related.stream().filter(it -> !it.key().equals(root)).toList();
              for (List<Raised> same : group(consequences, Raised::key).values()) {
                rows.add(row(same));
                rows.getLast().put("caused_by", root.name());
              }
            });
    return rows;
  }

  /** Returns the alarm itself if no other explains it. The declarations have no cycles. */
  private Raised rootOf(Raised alarm) {
    for (AlarmCause cause : causes.getOrDefault(alarm.key().name(), List.of())) {
      for (String name : cause.alarms()) {
        for (Raised other : byName.getOrDefault(name, List.of())) {
          if (cause.scope() == AlarmCause.Scope.ANY_NODE || other.node().equals(alarm.node())) {
            return rootOf(other);
          }
        }
      }
    }
    return alarm;
  }

  private static Map<Object, Object> row(List<Raised> same) {
    Map<Object, Object> row = new LinkedHashMap<>(same.getFirst().view());
    AlarmSummaries.of(same.getFirst().key().name()).ifPresent(it -> row.putIfAbsent("summary", it));
    row.put("nodes", same.stream().map(Raised::node).toList());
    return row;
  }

  private static <K> Map<K, List<Raised>> group(List<Raised> alarms, Function<Raised, K> key) {
    return alarms.stream().collect(groupingBy(key, LinkedHashMap::new, toList()));
  }
}
