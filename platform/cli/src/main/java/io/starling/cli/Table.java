package io.starling.cli;

import io.starling.administration.InheritedRules;
import io.starling.documents.json.Json;
import io.starling.settings.VisibleText;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats objects as aligned text. Rows can be added incrementally. */
public final class Table {

  private static final Set<String> RESOURCE = Set.of("match", "uri");

  /** Spaces between columns. */
  private static final int GAP = 2;

  private static final int COLUMN_MIN = 8;

  /** A WAMP id. Users copy ids into other commands, so an id is never split across lines. */
  private static final Pattern ID = Pattern.compile("[0-9]{1,16}");

  /** Columns whose text comes from an error, and can have any length. */
  private static final Set<String> ERRORS =
      Set.of("error", "last_error", "message", "problem", "reason", "refused");

  private static final int ERROR_MAX = 160;

  /** A status's problem ends with its remedy. */
  private static final int PROBLEM_MAX = 1000;

  private static final String SHORTENED = "... (see --json)";

  private final int width;
  private final List<String> keys;
  private int[] widths = new int[0];

  /**
   * Creates an empty table.
   *
   * @param width the maximum line length
   * @param columns the keys to show; empty for the keys of the first rows
   */
  Table(int width, String... columns) {
    this.width = width;
    this.keys = new ArrayList<>(Arrays.asList(columns));
  }

  /** Returns the lines of a table: a heading, and one for each row. */
  static List<String> of(int width, List<?> rows, String... columns) {
    return new Table(width, columns).add(rows);
  }

  /**
   * Returns the lines for further rows, with a heading above the first; columns only get wider. The
   * first inherited rule adds a column, and with it a new heading.
   */
  List<String> add(List<?> rows) {
    if (keys.isEmpty()) {
      LinkedHashSet<String> all = new LinkedHashSet<>();
      rows.forEach(row -> ((Map<?, ?>) row).keySet().forEach(key -> all.add(String.valueOf(key))));
      keys.addAll(all);
    }
    if (keys.isEmpty()) {
      return List.of();
    }
    if (!keys.contains(InheritedRules.FROM)
        && rows.stream().anyMatch(row -> ((Map<?, ?>) row).containsKey(InheritedRules.FROM))) {
      keys.add(InheritedRules.FROM);
      widths = new int[0];
    }
    List<List<String>> cells = new ArrayList<>();
    if (widths.length == 0) {
      cells.add(keys.stream().map(key -> key.toUpperCase(Locale.ROOT).replace('_', ' ')).toList());
      widths = new int[keys.size()];
    }
    for (Object row : rows) {
      cells.add(keys.stream().map(key -> cell(key, ((Map<?, ?>) row).get(key))).toList());
    }
    widen(widths, cells, width);
    return lines(cells, widths);
  }

  /** Returns a line for each key of an object, except {@code type} and {@code version}. */
  static List<String> of(int width, Map<?, ?> object) {
    return aligned(
        object.entrySet().stream()
            .filter(entry -> !entry.getKey().equals("type") && !entry.getKey().equals("version"))
            .map(
                entry ->
                    List.of(
                        String.valueOf(entry.getKey()).replace('_', ' '),
                        text(String.valueOf(entry.getKey()), entry.getValue())))
            .toList(),
        width);
  }

  /** Aligns rows of cells in columns. */
  public static List<String> aligned(List<List<String>> cells) {
    return aligned(cells, Integer.MAX_VALUE);
  }

  /** Aligns rows within a maximum width, and wraps long cells. */
  public static List<String> aligned(List<List<String>> cells, int width) {
    int[] widths = new int[cells.isEmpty() ? 0 : cells.getFirst().size()];
    widen(widths, cells, width);
    return lines(cells, widths);
  }

  private static void widen(int[] widths, List<List<String>> cells, int width) {
    int[] minimums = new int[widths.length];
    Arrays.fill(minimums, COLUMN_MIN);
    for (List<String> row : cells) {
      for (int i = 0; i < widths.length; i++) {
        String cell = row.get(i);
        widths[i] = Math.max(widths[i], cell.length());
        if (ID.matcher(cell).matches()) {
          minimums[i] = Math.max(minimums[i], cell.length());
        }
      }
    }
    if (widths.length > 0) {
      narrow(widths, minimums, width - GAP * (widths.length - 1));
    }
  }

  private static List<String> lines(List<List<String>> cells, int[] widths) {
    List<String> lines = new ArrayList<>();
    for (List<String> row : cells) {
      List<Deque<String>> parts = new ArrayList<>();
      for (int i = 0; i < widths.length; i++) {
        parts.add(broken(row.get(i), widths[i]));
      }
      do {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
          String part = parts.get(i).isEmpty() ? "" : parts.get(i).removeFirst();
          line.append(part).repeat(" ", widths[i] - part.length() + GAP);
        }
        lines.add(line.toString().stripTrailing());
      } while (parts.stream().anyMatch(rest -> !rest.isEmpty()));
    }
    return lines;
  }

  /** Narrows the widest column until all columns fit, or all have their minimum width. */
  private static void narrow(int[] widths, int[] minimums, int most) {
    while (IntStream.of(widths).asLongStream().sum() > most) {
      int widest = -1;
      for (int i = 0; i < widths.length; i++) {
        if (widths[i] > minimums[i] && (widest < 0 || widths[i] > widths[widest])) {
          widest = i;
        }
      }
      if (widest < 0) {
        return;
      }
      widths[widest]--;
    }
  }

  /** Wraps a string, at spaces if possible. */
  private static Deque<String> broken(String text, int width) {
    Deque<String> parts = new ArrayDeque<>();
    String rest = text;
    while (rest.length() > width) {
      int space = rest.lastIndexOf(' ', width);
      int end = space > 0 && !rest.substring(0, space).isBlank() ? space : width;
      parts.add(rest.substring(0, end));
      rest = rest.substring(end).stripLeading();
    }
    parts.add(rest);
    return parts;
  }

  /** Returns a cell of a list. A long error is shortened, so that it does not hide other rows. */
  private static String cell(String key, @Nullable Object value) {
    String text = text(key, value);
    int max = key.equals("problem") ? PROBLEM_MAX : ERROR_MAX;
    return ERRORS.contains(key) && text.codePointCount(0, text.length()) > max
        ? text.substring(0, text.offsetByCodePoints(0, max - SHORTENED.length())) + SHORTENED
        : text;
  }

  /** Formats a value on one line. A key that ends in {@code _at} holds epoch seconds. */
  private static String text(String key, @Nullable Object value) {
    return key.endsWith("_at") && value instanceof Long seconds
        ? Instant.ofEpochSecond(seconds).toString()
        : text(value);
  }

  /** Returns a value on one line. */
  public static String text(@Nullable Object value) {
    return switch (value) {
      case null -> "-";
      case String text -> text.isEmpty() ? "-" : VisibleText.line(text);
      case Boolean flag -> flag ? "yes" : "no";
      case Collection<?> values ->
          values.isEmpty()
              ? "-"
              : values.stream().map(Table::text).collect(Collectors.joining(", "));
      case Map<?, ?> resource when resource.keySet().equals(RESOURCE) ->
          resource.get("match") + " " + text(resource.get("uri"));
      case Map<?, ?> object -> object.isEmpty() ? "-" : Json.write(object);
      default -> String.valueOf(value);
    };
  }
}
