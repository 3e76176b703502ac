package io.starling.tasks.log;

import io.starling.kit.log.Ranges;
import io.starling.tasks.state.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The numbers of each sequence that a node has applied, or knows to be obsolete. */
public final class Coverage {

  private final Map<Long, Ranges> sequences = new TreeMap<>();

  void add(long sequence, long first, long last) {
    if (first <= last) {
      sequences.computeIfAbsent(sequence, _ -> new Ranges()).add(first, last);
    }
  }

  public void addAll(Coverage other) {
    other.sequences.forEach(
        (sequence, ranges) -> ranges.list().forEach(it -> add(sequence, it.first(), it.last())));
  }

  /** Returns how many entries of another coverage are missing here, except in one sequence. */
  long missingOf(Coverage other, long exceptSequence) {
    Coverage union = new Coverage();
    union.addAll(other);
    union.sequences.remove(exceptSequence);
    union.addAll(this);
    return union.size() - size();
  }

  private long size() {
    return sequences.values().stream()
        .flatMap(ranges -> ranges.list().stream())
        .mapToLong(Ranges.Range::size)
        .sum();
  }

  /** Returns how many entries are missing before the ends of their sequences. */
  public long gaps() {
    return ends().values().stream().mapToLong(Long::longValue).sum() - size();
  }

  /** Returns the last number of each sequence. */
  public Map<Long, Long> ends() {
    Map<Long, Long> ends = new TreeMap<>();
    sequences.forEach((sequence, ranges) -> ends.put(sequence, ranges.list().getLast().last()));
    return ends;
  }

  public List<?> toValues() {
    List<Long> values = new ArrayList<>();
    sequences.forEach(
        (sequence, ranges) ->
            ranges.list().forEach(it -> values.addAll(List.of(sequence, it.first(), it.last()))));
    return values;
  }

  public static Coverage from(Fields in) {
    Coverage coverage = new Coverage();
    while (in.hasNext()) {
      coverage.add(in.number(), in.number(), in.number());
    }
    return coverage;
  }
}
