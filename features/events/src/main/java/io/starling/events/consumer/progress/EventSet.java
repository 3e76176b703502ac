package io.starling.events.consumer.progress;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * A set of events of one history, as a compressed bitmap per sequence. It takes between one bit and
 * two bytes per event.
 *
 * <p>Threads: mutable and not thread-safe. Concurrent reads are safe, so a set that is no longer
 * changed can be shared.
 */
public final class EventSet {

  /** No bitmap in this map is empty. */
  private final SortedMap<Long, Roaring64NavigableMap> bySequence = new TreeMap<>();

  /** Cached cardinalities would make reads write. */
  private static Roaring64NavigableMap newBitmap() {
    return new Roaring64NavigableMap(false, false);
  }

  public void add(EventNumber event) {
    bySequence.computeIfAbsent(event.sequence(), _ -> newBitmap()).addLong(event.number());
  }

  public void addAll(EventSet other) {
    other.bySequence.forEach(
        (sequence, numbers) -> bySequence.computeIfAbsent(sequence, _ -> newBitmap()).or(numbers));
  }

  void remove(EventNumber event) {
    Roaring64NavigableMap numbers = bySequence.get(event.sequence());
    if (numbers != null) {
      numbers.removeLong(event.number());
      dropIfEmpty(event.sequence(), numbers);
    }
  }

  void removeAll(EventSet other) {
    other.bySequence.forEach(this::subtract);
  }

  /** Removes a sequence's numbers from {@code first} to {@code last}, and returns their count. */
  long removeRange(long sequence, long first, long last) {
    Roaring64NavigableMap numbers = bySequence.get(sequence);
    long count = numbers == null ? 0 : numbers.rankLong(last) - numbers.rankLong(first - 1);
    if (numbers == null || count <= 0) {
      return 0;
    }
    Roaring64NavigableMap range = newBitmap();
    range.addRange(
        Math.max(first, first(sequence)),
        Math.min(last, numbers.getReverseLongIterator().next()) + 1);
    subtract(sequence, range);
    return count;
  }

  private void subtract(long sequence, Roaring64NavigableMap removed) {
    Roaring64NavigableMap numbers = bySequence.get(sequence);
    if (numbers != null) {
      numbers.andNot(removed);
      dropIfEmpty(sequence, numbers);
    }
  }

  private void dropIfEmpty(long sequence, Roaring64NavigableMap numbers) {
    if (numbers.isEmpty()) {
      bySequence.remove(sequence);
    }
  }

  EventSet copy() {
    EventSet copy = new EventSet();
    copy.addAll(this);
    return copy;
  }

  /** Returns a new set with the events of both sets. */
  public EventSet plus(EventSet other) {
    EventSet both = copy();
    both.addAll(other);
    return both;
  }

  /** Returns a new set with the events that are not in the other set. */
  EventSet minus(EventSet other) {
    EventSet rest = copy();
    rest.removeAll(other);
    return rest;
  }

  /** Returns a new set with the events that are in both sets. */
  public EventSet intersection(EventSet other) {
    return minus(minus(other));
  }

  public boolean contains(EventNumber event) {
    Roaring64NavigableMap numbers = bySequence.get(event.sequence());
    return numbers != null && numbers.contains(event.number());
  }

  public boolean isEmpty() {
    return bySequence.isEmpty();
  }

  public long size() {
    return bySequence.values().stream().mapToLong(Roaring64NavigableMap::getLongCardinality).sum();
  }

  /** Returns the size of the stored form before compression. Removing events never raises it. */
  public long bytes() {
    return bySequence.values().stream()
        .mapToLong(Roaring64NavigableMap::serializedSizeInBytes)
        .sum();
  }

  /** Returns the sequences that have events in this set. */
  Set<Long> sequences() {
    return bySequence.keySet();
  }

  /** Returns a sequence's lowest number, or {@link Long#MAX_VALUE} if it has none. */
  long first(long sequence) {
    Roaring64NavigableMap numbers = bySequence.get(sequence);
    return numbers == null ? Long.MAX_VALUE : numbers.getLongIterator().next();
  }

  /** Returns whether a sequence has a number above the given one. */
  boolean hasAfter(long sequence, long number) {
    Roaring64NavigableMap numbers = bySequence.get(sequence);
    return numbers != null && numbers.getReverseLongIterator().next() > number;
  }

  /** Writes the bitmaps in Roaring's portable format. */
  public void write(DataOutput out) throws IOException {
    out.writeInt(bySequence.size());
    for (Map.Entry<Long, Roaring64NavigableMap> sequence : bySequence.entrySet()) {
      out.writeLong(sequence.getKey());
      sequence.getValue().serializePortable(out);
    }
  }

  public static EventSet read(DataInput in) throws IOException {
    EventSet set = new EventSet();
    for (int left = in.readInt(); left > 0; left--) {
      Roaring64NavigableMap numbers = newBitmap();
      set.bySequence.put(in.readLong(), numbers);
      numbers.deserializePortable(in);
    }
    return set;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EventSet set && size() == set.size() && minus(set).isEmpty();
  }

  @Override
  public int hashCode() {
    return Long.hashCode(size());
  }

  @Override
  public String toString() {
    return bySequence.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }
}
