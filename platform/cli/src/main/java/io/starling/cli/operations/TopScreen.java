package io.starling.cli.operations;

import static io.starling.cli.TopMeasure.BYTES;
import static io.starling.cli.TopMeasure.CALLS;
import static io.starling.cli.TopMeasure.DROPS;
import static io.starling.cli.TopMeasure.ERRORS;
import static io.starling.cli.TopMeasure.EVENTS;
import static io.starling.cli.TopMeasure.MEMORY;
import static io.starling.cli.TopMeasure.QUEUE;
import static io.starling.cli.TopMeasure.TIME;

import io.starling.cli.Table;
import io.starling.cli.TopMeasure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The screen of {@code starling top}, with a table for each kind of traffic.
 *
 * @param answer the node's statistics for the last minute
 * @param by the sort key; null to keep the node's order
 */
record TopScreen(Map<?, ?> answer, @Nullable TopMeasure by) {

  private static final String REALM = "realm";
  private static final int LOSSES_MAX = 3;
  private static final List<TopMeasure> OF_CLIENTS =
      List.of(CALLS, EVENTS, QUEUE, DROPS, ERRORS, TIME, BYTES);

  private static final List<TopMeasure> TROUBLES = List.of(DROPS, QUEUE, TIME, ERRORS);

  private static final List<Kind> KINDS =
      List.of(
          new Kind("procedures", "uri", List.of(TIME, CALLS, QUEUE, ERRORS, BYTES)),
          new Kind("topics", "uri", List.of(EVENTS, DROPS, BYTES)),
          new Kind("sessions", "session", OF_CLIENTS),
          new Kind("users", "authid", OF_CLIENTS),
          new Kind("addresses", "address", OF_CLIENTS),
          new Kind("realm_memory", REALM, List.of(MEMORY)),
          new Kind("user_memory", "authid", List.of(MEMORY)));

  /**
   * A table.
   *
   * @param list the key of its list in the answer
   * @param name the key of a row's name
   * @param measures its columns, most important first
   */
  private record Kind(String list, String name, List<TopMeasure> measures) {

    List<String> names() {
      return list.equals("sessions") ? List.of(name, "authid", "address") : List.of(name);
    }

    String heading(String key) {
      return switch (key) {
        case "uri" -> list.equals("topics") ? "TOPIC" : "PROCEDURE";
        case "authid" -> "USER";
        default -> key.toUpperCase(Locale.ROOT);
      };
    }
  }

  /** Returns the answer with sorted lists. */
  Map<String, @Nullable Object> sorted() {
    Map<String, @Nullable Object> sorted = new LinkedHashMap<>();
    answer.forEach((key, value) -> sorted.put(String.valueOf(key), value));
    KINDS.forEach(kind -> sorted.put(kind.list, rows(kind)));
    return sorted;
  }

  private List<Map<?, ?>> rows(Kind kind) {
    List<Map<?, ?>> rows = new ArrayList<>();
    if (answer.get(kind.list) instanceof List<?> all) {
      all.forEach(row -> rows.add((Map<?, ?>) row));
    }
    TopMeasure measure = by;
    if (measure != null) {
      rows.sort(Comparator.<Map<?, ?>>comparingLong(measure::of).reversed());
    }
    return rows;
  }

  /** Returns lines that fit on a screen. */
  List<String> lines(int height, int width) {
    List<Kind> shown =
        KINDS.stream()
            .filter(
                kind -> by == null ? !kind.measures.contains(MEMORY) : kind.measures.contains(by))
            .filter(kind -> !rows(kind).isEmpty())
            .toList();
    boolean hasRealms =
        shown.stream()
                .flatMap(kind -> rows(kind).stream())
                .map(row -> row.get(REALM))
                .distinct()
                .count()
            > 1;
    List<String> lines = new ArrayList<>();
    lines.add(title(shown.isEmpty()));
    lines.addAll(losses(width));
    // Leave room for these lines, the headings and the cursor.
    int[] heights = heights(shown, height - lines.size() - 1 - shown.size());
    for (int i = 0; i < shown.size(); i++) {
      Kind kind = shown.get(i);
      lines.addAll(table(kind, notable(rows(kind), heights[i]), hasRealms, width));
    }
    return lines;
  }

  /** Returns a line for each of the first features that are losing messages. */
  private List<String> losses(int width) {
    List<?> losses = answer.get("losses") instanceof List<?> all ? all : List.of();
    return losses.stream()
        .limit(LOSSES_MAX)
        .map(loss -> (Map<?, ?>) loss)
        .map(loss -> Table.text(loss.get("to") + " is losing messages: " + loss.get("text")))
        .map(line -> line.substring(0, Math.min(width, line.length())))
        .toList();
  }

  /** Gives each table one row, and distributes the remaining room round-robin. */
  private int[] heights(List<Kind> shown, int room) {
    int[] wanted = shown.stream().mapToInt(kind -> rows(kind).size()).toArray();
    int[] heights = new int[wanted.length];
    int left = Math.max(room, wanted.length);
    for (int row = 0; row < Math.max(room, 1); row++) {
      for (int i = 0; i < wanted.length && left > 0; i++) {
        if (row < wanted[i]) {
          heights[i]++;
          left--;
        }
      }
    }
    return heights;
  }

  /**
   * Selects the top rows. Without {@code by}, includes the worst row of each trouble measure, even
   * if that has little traffic.
   */
  private List<Map<?, ?>> notable(List<Map<?, ?>> rows, int most) {
    Stream<Integer> troubled =
        by != null
            ? Stream.of()
            : TROUBLES.stream()
                .flatMap(
                    measure ->
                        places(rows)
                            .filter(i -> measure.of(rows.get(i)) > 0)
                            .max(Comparator.comparingLong(i -> measure.of(rows.get(i))))
                            .stream());
    return Stream.of(Stream.of(0), troubled, places(rows))
        .flatMap(places -> places)
        .distinct()
        .limit(most)
        .sorted()
        .<Map<?, ?>>map(rows::get)
        .toList();
  }

  private static Stream<Integer> places(List<?> rows) {
    return IntStream.range(0, rows.size()).boxed();
  }

  private String title(boolean isEmpty) {
    String nodes =
        answer.get("unreachable") instanceof List<?> silent && !silent.isEmpty()
            ? " but " + silent.stream().map(String::valueOf).collect(Collectors.joining(", "))
            : "";
    if (by == MEMORY) {
      return "memory in use, on all nodes" + nodes;
    }
    return (isEmpty ? "no messages" : "messages") + " in the last minute, on all nodes" + nodes;
  }

  private List<String> table(Kind kind, List<Map<?, ?>> rows, boolean hasRealms, int width) {
    List<String> keys = new ArrayList<>(kind.names());
    if (hasRealms && !keys.contains(REALM)) {
      keys.add(REALM);
    }
    List<TopMeasure> measures = new ArrayList<>(kind.measures);
    if (by != null) {
      measures.remove(by);
      measures.addFirst(by);
    }
    List<String> lines;
    do {
      lines = aligned(kind, rows, keys, measures, width);
    } while (lines.stream().anyMatch(line -> line.length() > width) && omitsOne(keys, measures));
    return lines.stream().map(line -> shortened(line, width)).toList();
  }

  /** Drops the least useful column entirely, because a truncated number would mislead. */
  private static boolean omitsOne(List<String> keys, List<TopMeasure> measures) {
    List<TopMeasure> further = measures.subList(1, measures.size());
    return keys.subList(1, keys.size()).remove("address")
        || further.remove(BYTES)
        || keys.remove(REALM)
        || (!further.isEmpty() && further.remove(further.getLast()));
  }

  private static List<String> aligned(
      Kind kind, List<Map<?, ?>> rows, List<String> keys, List<TopMeasure> measures, int width) {
    List<List<String>> cells = new ArrayList<>();
    cells.add(
        Stream.concat(keys.stream().map(kind::heading), measures.stream().map(TopMeasure::name))
            .toList());
    for (Map<?, ?> row : rows) {
      cells.add(
          Stream.concat(
                  keys.stream().map(key -> shortened(Table.text(row.get(key)), width / 3)),
                  measures.stream().map(measure -> measure.text(row)))
              .toList());
    }
    return Table.aligned(cells);
  }

  /** Leaves out the middle: long names differ at their ends. */
  private static String shortened(String text, int most) {
    int half = (most - 1) / 2;
    return text.length() <= most
        ? text
        : text.substring(0, half) + "…" + text.substring(text.length() - half);
  }
}
