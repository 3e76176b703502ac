package io.starling.mqtt.persistent.state;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One sequence number for each origin. An origin is one process of one node.
 *
 * <p>Threads: immutable.
 */
public final class VersionVector {

  /** Has no origins. */
  public static final VersionVector EMPTY = new VersionVector(new long[0], new long[0]);

  private final long[] origins;
  private final long[] sequences;

  private VersionVector(long[] origins, long[] sequences) {
    this.origins = origins;
    this.sequences = sequences;
  }

  /** Returns the number of origins. */
  public int size() {
    return origins.length;
  }

  /** Returns the origin at an index below {@link #size}. */
  public long origin(int index) {
    return origins[index];
  }

  /** Returns the sequence number at an index below {@link #size}. */
  public long sequence(int index) {
    return sequences[index];
  }

  /** Returns whether there is an entry for an origin, even one of 0. */
  boolean has(long origin) {
    return Arrays.binarySearch(origins, origin) >= 0;
  }

  /** Returns an origin's sequence number, or 0. */
  public long get(long origin) {
    int index = Arrays.binarySearch(origins, origin);
    return index < 0 ? 0 : sequences[index];
  }

  /** Returns a copy with another sequence number for one origin. */
  public VersionVector with(long origin, long sequence) {
    int index = Arrays.binarySearch(origins, origin);
    if (index < 0) {
      return new VersionVector(
          inserted(origins, -index - 1, origin), inserted(sequences, -index - 1, sequence));
    }
    long[] changed = sequences.clone();
    changed[index] = sequence;
    return new VersionVector(origins, changed);
  }

  private static long[] inserted(long[] values, int index, long value) {
    long[] longer = Arrays.copyOf(values, values.length + 1);
    System.arraycopy(values, index, longer, index + 1, values.length - index);
    longer[index] = value;
    return longer;
  }

  /** Returns a copy in which the other vector's entries replace this one's. */
  public VersionVector withAll(VersionVector other) {
    if (size() == 0) {
      return other;
    }
    if (other.size() <= 1) {
      return other.size() == 0 ? this : with(other.origins[0], other.sequences[0]);
    }
    Builder merged = new Builder();
    int own = 0;
    for (int i = 0; i < other.size(); i++) {
      for (; own < size() && origins[own] <= other.origins[i]; own++) {
        merged.put(origins[own], sequences[own]);
      }
      merged.put(other.origins[i], other.sequences[i]);
    }
    for (; own < size(); own++) {
      merged.put(origins[own], sequences[own]);
    }
    return merged.build();
  }

  /** Returns the higher sequence number for each origin. */
  public VersionVector max(VersionVector other) {
    return withAll(other.beyond(this));
  }

  /** Returns the lower sequence number for each origin. */
  public VersionVector min(VersionVector other) {
    long[] lower = new long[size()];
    Arrays.setAll(lower, i -> Math.min(sequences[i], other.get(origins[i])));
    return new VersionVector(origins, lower);
  }

  /** Returns the entries that are higher than in another vector. */
  public VersionVector beyond(VersionVector other) {
    int first = nextBeyond(other, 0);
    if (first == size()) {
      return EMPTY;
    }
    Builder kept = new Builder();
    for (int i = first; i < size(); i = nextBeyond(other, i + 1)) {
      kept.put(origins[i], sequences[i]);
    }
    return kept.size == size() ? this : kept.build();
  }

  /** Returns whether no entry of another vector is higher than in this one. */
  public boolean covers(VersionVector other) {
    return other.nextBeyond(this, 0) == other.size();
  }

  /**
   * Returns the first index from a given one whose entry is higher than in another vector, or the
   * size. Large vectors have nearly the same origins, so a search is rarely needed.
   */
  private int nextBeyond(VersionVector other, int from) {
    int next = 0;
    for (int i = from; i < size(); i++) {
      int found =
          next < other.size() && other.origins[next] == origins[i]
              ? next
              : Arrays.binarySearch(other.origins, next, other.size(), origins[i]);
      if (sequences[i] > (found < 0 ? 0 : other.sequences[found])) {
        return i;
      }
      next = found < 0 ? -found - 1 : found + 1;
    }
    return size();
  }

  @Override
  public String toString() {
    return IntStream.range(0, size())
        .mapToObj(i -> Long.toHexString(origins[i]) + ":" + sequences[i])
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /** Collects entries in the order of their origins. */
  public static final class Builder {

    private long[] origins = new long[2];
    private long[] sequences = new long[2];
    private int size;

    /** Creates a builder without entries. */
    public Builder() {}

    /**
     * Appends an entry, or replaces the last one if it has the same origin.
     *
     * @throws IllegalArgumentException if the origin is lower than the last one
     */
    public void put(long origin, long sequence) {
      if (size > 0 && origin < origins[size - 1]) {
        throw new IllegalArgumentException("the origins of a version vector are not in order");
      }
      if (size == 0 || origin > origins[size - 1]) {
        if (size == origins.length) {
          origins = Arrays.copyOf(origins, 2 * size);
          sequences = Arrays.copyOf(sequences, 2 * size);
        }
        origins[size++] = origin;
      }
      sequences[size - 1] = sequence;
    }

    /** Returns the vector. */
    public VersionVector build() {
      return size == 0
          ? EMPTY
          : new VersionVector(Arrays.copyOf(origins, size), Arrays.copyOf(sequences, size));
    }
  }
}
