package io.starling.cli.operations;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.starling.cli.AdminOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The result of {@code starling.alarm.list} as a table, with consequences under their cause. */
final class AlarmTable {
  /** One full disk can raise the same alarm for every history. */
  private static final int SAME_CONSEQUENCES_MAX = 3;

  private AlarmTable() {}

  static List<?> fetch(AdminOptions.Session session) {
    return fetch(session, Map.of());
  }

  static List<?> fetch(AdminOptions.Session session, Map<String, ?> page) {
    return session.call("alarm.list", List.of(), page) instanceof List<?> alarms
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
    int index = 0;
    while (index < alarms.size()) {
      Map<?, ?> alarm = (Map<?, ?>) alarms.get(index++);
      // A page is ordered by name, so a consequence need not follow its cause.
      List<Map<?, ?>> consequences =
          alarms.subList(index, alarms.size()).stream()
              .<Map<?, ?>>map(next -> (Map<?, ?>) next)
              .takeWhile(next -> Objects.equals(next.get("caused_by"), alarm.get("name")))
              .toList();
      rows.add(row(alarm));
      consequences.stream()
          .collect(groupingBy(next -> "  " + next.get("name"), LinkedHashMap::new, toList()))
          .forEach((label, same) -> rows.addAll(shortened(label, same)));
      index += consequences.size();
    }
    return rows;
  }

  /** Puts an alarm's summary, if it has one, before its text. */
  static String describe(@Nullable Object summary, @Nullable Object text) {
    return (summary == null ? "" : summary + " Details: ") + text;
  }

  private static Map<Object, Object> row(Map<?, ?> alarm) {
    Map<Object, Object> row = new LinkedHashMap<>(alarm);
    row.computeIfPresent("text", (_, text) -> describe(alarm.get("summary"), text));
    return row;
  }

  private static List<Map<Object, Object>> shortened(String label, List<Map<?, ?>> same) {
    List<Map<Object, Object>> rows = new ArrayList<>();
    for (Map<?, ?> alarm : same.size() > SAME_CONSEQUENCES_MAX ? same.subList(0, 1) : same) {
      rows.add(row(alarm));
      rows.getLast().put("name", label);
    }
    if (rows.size() < same.size()) {
      rows.add(Map.of("name", label, "text", (same.size() - rows.size()) + " more (see --json)"));
    }
    return rows;
  }
}
