package io.starling.cli;

import io.starling.documents.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Streams objects as one table or one JSON array, with a bounded buffer. */
public final class Rows {

  private final Terminal terminal;
  private final boolean isJson;
  private final Table table;
  private final List<Object> waiting = new ArrayList<>();
  private boolean hasPrinted;
  private long count;

  /**
   * Creates an empty printer.
   *
   * @param columns the table's columns; empty for the keys of the first rows
   */
  Rows(Terminal terminal, boolean isJson, String... columns) {
    this.terminal = terminal;
    this.isJson = isJson;
    this.table = new Table(terminal.width(), columns);
  }

  public void add(List<?> rows) {
    waiting.addAll(rows);
    count += rows.size();
    if (waiting.size() >= Listing.PART) {
      print();
    }
  }

  /** Adds objects, each with the realm as its first member. */
  public void addInRealm(String realm, List<?> objects) {
    add(inRealm(realm, objects));
  }

  /** Returns objects with the realm as their first member. */
  public static List<?> inRealm(String realm, List<?> objects) {
    List<Object> rows = new ArrayList<>();
    for (Object object : objects) {
      Map<Object, Object> row = new LinkedHashMap<>(Map.of("realm", realm));
      row.putAll((Map<?, ?>) object);
      rows.add(row);
    }
    return rows;
  }

  public boolean isEmpty() {
    return count == 0;
  }

  /** Returns the number of objects so far. */
  public long count() {
    return count;
  }

  /** Prints the buffered rows. No rows may be added afterwards. */
  public void end() {
    if (!waiting.isEmpty() || !(isJson || hasPrinted)) {
      print();
    }
    if (isJson) {
      terminal.print(hasPrinted ? "]" : "[]");
    }
  }

  private void print() {
    if (isJson) {
      String text = Json.write(waiting);
      terminal.append((hasPrinted ? "," : "[") + text.substring(1, text.length() - 1));
    } else {
      table.add(waiting).forEach(terminal::print);
    }
    hasPrinted = true;
    waiting.clear();
  }
}
