package io.starling.cli.operations;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.starling.cli.AdminOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The result of {@code starling.alarm.list} as a table, with consequences under their cause. */
final class AlarmTable {
  /** One full disk can raise the same alarm for every history. */
  private static final int SAME_CONSEQUENCES_MAX = 3;

  private AlarmTable() {}

  static List<?> fetch(AdminOptions.Session session) {
    return session.call("alarm.list", List.of(), Map.of()) instanceof List<?> alarms
        ? alarms
        : List.of();
  }

  static void print(AdminOptions admin, List<?> alarms) {
    admin.print(
        admin.isJson() ? alarms : rows(alarms),
        "name",
        "subject",
        "severity",
        "nodes",
        "raised_at",
        "text");
  }

  static List<Map<?, ?>> rows(List<?> alarms) {
    List<Map<?, ?>> rows = new ArrayList<>();
    for (int i = 0; i < alarms.size(); i++) {
      Map<?, ?> alarm = (Map<?, ?>) alarms.get(i);
      if (!isConsequence(alarm)) {
        rows.add(alarm);
        alarms.subList(i + 1, alarms.size()).stream()
            .<Map<?, ?>>map(next -> (Map<?, ?>) next)
            .takeWhile(AlarmTable::isConsequence)
            .collect(groupingBy(next -> "  " + next.get("name"), LinkedHashMap::new, toList()))
            .forEach((label, same) -> rows.addAll(shortened(label, same)));
      }
    }
    return rows;
  }

  private static boolean isConsequence(Map<?, ?> alarm) {
    return alarm.containsKey("caused_by");
  }

  private static List<Map<Object, Object>> shortened(String label, List<Map<?, ?>> same) {
    List<Map<Object, Object>> rows = new ArrayList<>();
    for (Map<?, ?> alarm : same.size() > SAME_CONSEQUENCES_MAX ? same.subList(0, 1) : same) {
      rows.add(new LinkedHashMap<>(alarm));
      rows.getLast().put("name", label);
    }
    if (rows.size() < same.size()) {
      rows.add(Map.of("name", label, "text", (same.size() - rows.size()) + " more (see --json)"));
    }
    return rows;
  }
}
