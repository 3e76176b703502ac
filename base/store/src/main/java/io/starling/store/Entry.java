package io.starling.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An object: a key, and a value for each of its fields. Objects that are read and written as a
 * whole have the one field {@link Cell#WHOLE}. Immutable.
 */
public final class Entry {

  private final Key key;
  private final long version;

  /** Sorted by field; within a field, the winning cell is first. */
  private final Cell[] cells;

  private final boolean isLive;
  private final Conflicts conflicts;

  private Entry(Key key, long version, Cell[] cells, Conflicts conflicts) {
    this.key = key;
    this.version = version;
    this.cells = cells;
    this.isLive = isLive(key, cells, conflicts);
    this.conflicts = conflicts;
  }

  static Entry of(Key key, long version, List<Cell> cells, Conflicts conflicts) {
    Cell[] sorted = cells.toArray(Cell[]::new);
    if (sorted.length > 1) {
      Arrays.sort(
          sorted, Comparator.comparing(Cell::field).thenComparing(conflicts.order(key).reversed()));
    }
    return new Entry(key, version, sorted, conflicts);
  }

  private static boolean isLive(Key key, Cell[] cells, Conflicts conflicts) {
    if (cells.length == 1) {
      return !cells[0].isRemoval();
    }
    boolean hasValue = false;
    boolean isRemoved = false;
    for (Cell cell : cells) {
      hasValue |= !cell.isRemoval();
      isRemoved |= cell.isTombstone() && !isSuperseded(cell, cells);
    }
    return hasValue && !(isRemoved && conflicts.removalWins(key));
  }

  /** Returns whether a write that has seen the tombstone has recreated the entry. */
  private static boolean isSuperseded(Cell tombstone, Cell[] cells) {
    for (Cell cell : cells) {
      if (!cell.isRemoval() && cell.context().covers(tombstone.dot())) {
        return true;
      }
    }
    return false;
  }

  public Key key() {
    return key;
  }

  /**
   * Returns the number of the last transaction that changed the entry on this node. It grows with
   * each change, and {@link Transaction#expect} compares it.
   */
  public long version() {
    return version;
  }

  /**
   * Returns the value of the field {@link Cell#WHOLE}, a copy.
   *
   * @throws IllegalStateException when the entry has other fields only
   */
  public byte[] value() {
    byte @Nullable [] value = value(Cell.WHOLE);
    if (value == null) {
      throw new IllegalStateException(key + " has no single value; it has the fields " + fields());
    }
    return value;
  }

  /** Returns a copy of a field's {@linkplain Conflicts#merge merged} value; null if it has none. */
  public byte @Nullable [] value(String field) {
    List<byte[]> values = new ArrayList<>(1);
    for (Cell cell : cells) {
      byte[] bytes = cell.bytes();
      if (bytes != null && cell.field().equals(field)) {
        values.add(bytes);
      }
    }
    if (values.isEmpty() || holding(field).isRemoval()) {
      return null;
    }
    return (values.size() == 1 ? values.getFirst() : conflicts.merge(key, field, values)).clone();
  }

  private Cell holding(String field) {
    @Nullable Cell removed = null;
    for (Cell cell : cells) {
      if (cell.field().equals(field)) {
        if (!cell.isTombstone()) {
          return cell;
        }
        removed = cell;
      }
    }
    return Objects.requireNonNull(removed);
  }

  /** Returns the names of the fields that have a value, in order. */
  public List<String> fields() {
    List<String> names = new ArrayList<>();
    for (Cell cell : cells) {
      if (!names.contains(cell.field()) && !holding(cell.field()).isRemoval()) {
        names.add(cell.field());
      }
    }
    return names;
  }

  /**
   * Returns each field's writes that were not overwritten, the winner first. Removals are included
   * until they are discarded.
   */
  public List<Cell> cells() {
    return List.of(cells);
  }

  Cell[] cellArray() {
    return cells;
  }

  /** Returns false if the entry is only kept to record its removal. */
  boolean isLive() {
    return isLive;
  }

  @Override
  public String toString() {
    return key + "@" + version + " " + Arrays.toString(cells);
  }
}
