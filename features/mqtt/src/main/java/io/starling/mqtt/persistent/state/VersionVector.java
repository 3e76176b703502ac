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
    VersionVector result = this;
    for (int i = 0; i < other.size(); i++) {
      result = result.with(other.origins[i], other.sequences[i]);
    }
    return result;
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
    if (other.covers(this)) {
      return EMPTY;
    }
    int[] kept =
        IntStream.range(0, size()).filter(i -> sequences[i] > other.get(origins[i])).toArray();
    return kept.length == size()
        ? this
        : new VersionVector(
            Arrays.stream(kept).mapToLong(this::origin).toArray(),
            Arrays.stream(kept).mapToLong(this::sequence).toArray());
  }

  /** Returns whether no entry of another vector is higher than in this one. */
  public boolean covers(VersionVector other) {
    for (int i = 0; i < other.size(); i++) {
      if (other.sequences[i] > get(other.origins[i])) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return IntStream.range(0, size())
        .mapToObj(i -> Long.toHexString(origins[i]) + ":" + sequences[i])
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
