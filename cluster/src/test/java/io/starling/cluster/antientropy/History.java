package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode;
import io.starling.store.Cell;
import io.starling.store.Clock;
import io.starling.store.Dot;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.SimulatedStore;
import io.starling.store.Write;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** All writes that were ever made, and what follows from them by the rules alone. */
final class History {

  private final Map<Dot, Write> writes = new TreeMap<>();

  /**
   * What the author of a write had seen: of removals that were forgotten, the write says nothing.
   */
  private final Map<Dot, Clock> known = new TreeMap<>();

  private final Map<Key, Map<Dot, Cell>> cells = new TreeMap<>();

  /**
   * A node has put a write on its disk, its author first.
   *
   * @param clock what the node has seen
   */
  void saw(Write write, Clock clock) {
    Write first = writes.putIfAbsent(write.dot(), write);
    if (first != null) {
      assertThat(said(write)).as("a dot is given once").isEqualTo(said(first));
      return;
    }
    known.put(write.dot(), clock);
    if (write instanceof Write.OfCell(Key key, int incarnation, Cell cell)) {
      cells.computeIfAbsent(key, k -> new TreeMap<>()).put(cell.dot(), cell);
    }
  }

  private static String said(Write write) {
    return write instanceof Write.OfCell(Key key, int incarnation, Cell cell)
        ? key + " " + cell + " " + cell.hlc()
        : write.toString();
  }

  /** What a node has seen to be overwritten or removed is not there. */
  void check(SimulatedNode node, SimulatedStore store) {
    Clock clock = store.view().clock();
    store.view().entries().forEach(entry -> check(node, entry, clock));
  }

  private void check(SimulatedNode node, Entry entry, Clock clock) {
    for (Cell cell : entry.cells()) {
      for (Cell other : cells.getOrDefault(entry.key(), Map.of()).values()) {
        assertThat(
                clock.has(other.dot())
                    && incarnation(other) == incarnation(cell)
                    && overwrites(other, cell))
            .as("%s has %s of %s, though it has seen %s", node, cell, entry.key(), other)
            .isFalse();
      }
    }
  }

  /**
   * Which write holds of each field that an entry has, for a node that has seen a clock.
   *
   * @param incarnation how often the realm was dropped
   */
  Map<String, Dot> holding(Key key, Clock seen, int incarnation) {
    List<Cell> all =
        cells.getOrDefault(key, Map.of()).values().stream()
            .filter(cell -> seen.has(cell.dot()) && incarnation(cell) == incarnation)
            .toList();
    List<Cell> left =
        all.stream()
            .filter(cell -> all.stream().noneMatch(other -> overwrites(other, cell)))
            .sorted(Comparator.comparing(Cell::hlc).thenComparing(Cell::dot).reversed())
            .toList();
    return fields(left);
  }

  /** Of each field the first cell, if that is a value. */
  static Map<String, Dot> fields(List<Cell> cells) {
    Map<String, Cell> first = new TreeMap<>();
    cells.stream()
        .filter(cell -> !cell.isTombstone())
        .forEach(cell -> first.putIfAbsent(cell.field(), cell));
    first.values().removeIf(Cell::isRemoval);
    Map<String, Dot> dots = new TreeMap<>();
    first.forEach((field, cell) -> dots.put(field, cell.dot()));
    return dots;
  }

  private int incarnation(Cell cell) {
    Write write = writes.get(cell.dot());
    return write == null ? 0 : write.incarnation();
  }

  private boolean overwrites(Cell one, Cell other) {
    if (one.isTombstone()) {
      return one.context().covers(other.dot())
          || (!other.isTombstone()
              && !other.context().covers(one.dot())
              && !known.getOrDefault(other.dot(), Clock.EMPTY).has(one.dot()));
    }
    return !other.isTombstone()
        && one.field().equals(other.field())
        && one.context().covers(other.dot());
  }

  /** All entries that were ever written. */
  Set<Key> keys() {
    return cells.keySet();
  }
}
