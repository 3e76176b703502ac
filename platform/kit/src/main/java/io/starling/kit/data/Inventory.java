package io.starling.kit.data;

import io.starling.kit.data.Span.State;
import io.starling.kit.report.LostRange;
import io.starling.kit.report.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** The holdings of several nodes, from which it counts the replicas of each item. */
public final class Inventory {

  private record Placed(String node, Span span) {}

  /** Consecutive numbers of a sequence that the same nodes store. */
  private record Segment(long first, long last, long items, Set<String> holders) {}

  /** All nodes' holdings of one subject. */
  private static final class Combined {
    final Map<Long, List<Placed>> sequences = new HashMap<>();

    /** The minimum over all nodes, because repair cannot exceed it while their settings differ. */
    int copies = Integer.MAX_VALUE;

    boolean isSpread;
    final Set<String> withoutRoom = new HashSet<>();

    void add(String node, Holding holding) {
      copies = Math.min(copies, holding.copies());
      isSpread = holding.isSpread();
      if (!holding.hasRoom()) {
        withoutRoom.add(node);
      }
      holding.spans().forEach(span -> add(node, span));
    }

    void add(String node, Span span) {
      sequences
          .computeIfAbsent(span.sequence(), _ -> new ArrayList<>())
          .add(new Placed(node, span));
    }

    long lastOf(long sequence) {
      return sequences.getOrDefault(sequence, List.of()).stream()
          .mapToLong(placed -> placed.span.last())
          .max()
          .orElse(0);
    }
  }

  private final Map<Subject, Combined> subjects = new HashMap<>();
  private final int nodes;

  /** The nodes without room for any subject, including the subjects that they do not list. */
  private final Set<String> full = new HashSet<>();

  /** Combines the holdings of the nodes that have answered. */
  public Inventory(Map<String, List<Holding>> byNode) {
    this.nodes = byNode.size();
    byNode.forEach(this::add);
    subjects.values().forEach(subject -> subject.withoutRoom.addAll(full));
  }

  private void add(String node, List<Holding> holdings) {
    holdings.forEach(
        it -> subjects.computeIfAbsent(it.subject(), _ -> new Combined()).add(node, it));
    if (!holdings.isEmpty() && holdings.stream().noneMatch(Holding::hasRoom)) {
      full.add(node);
    }
  }

  /** Adds what an absent node held when it last answered, unless its subject was deleted since. */
  public void addLastSeen(Holding holding) {
    Combined present = subjects.get(holding.subject());
    if (present != null && holding.isSpread()) {
      holding.spans().forEach(span -> present.add("", span.elsewhere()));
    }
  }

  /**
   * Counts the replicas.
   *
   * @param earlier an inventory from a moment ago, or this one. Nodes do not answer at the same
   *     instant, so items that are newer than it count as being on their way to their replicas
   */
  public List<DataReport.Row> rows(Inventory earlier, Function<Subject, Absence> absent) {
    return subjects.entrySet().stream()
        .map(
            it ->
                row(
                    it.getKey(),
                    it.getValue(),
                    earlier.subjects.getOrDefault(it.getKey(), new Combined()),
                    absent.apply(it.getKey())))
        .sorted(Comparator.comparing(row -> row.subject().toString()))
        .toList();
  }

  private DataReport.Row row(Subject subject, Combined now, Combined earlier, Absence absent) {
    int wanted = Math.min(now.copies, nodes);
    long items = 0;
    long underReplicated = 0;
    long repairable = 0;
    long unreachable = 0;
    Map<Integer, Long> byReplicas = new TreeMap<>();
    Map<String, Long> onlyOn = new TreeMap<>();
    for (Map.Entry<Long, List<Placed>> sequence : now.sequences.entrySet()) {
      long settled = (wanted > 1 ? earlier : now).lastOf(sequence.getKey());
      for (Segment segment : segments(sequence.getValue(), settled)) {
        int holders = segment.holders.size();
        items += holders > 0 ? segment.items : 0;
        if (segment.first <= settled) {
          unreachable += holders == 0 ? segment.items : 0;
          if (holders > 0) {
            byReplicas.merge(holders, segment.items, Long::sum);
          }
          if (holders > 0 && holders < wanted) {
            underReplicated += segment.items;
            repairable += hasRoomFor(segment, now) ? segment.items : 0;
          }
          if (holders == 1) {
            onlyOn.merge(segment.holders.iterator().next(), segment.items, Long::sum);
          }
        }
      }
    }
    boolean isUncertain = absent.canHide(now.copies, now.isSpread, unreachable);
    return new DataReport.Row(
        subject,
        now.copies,
        now.isSpread,
        items,
        underReplicated,
        repairable,
        isUncertain,
        isUncertain ? unreachable : 0,
        byReplicas,
        onlyOn,
        isUncertain || !onlyOn.isEmpty() ? gaps(now) : Map.of());
  }

  /** Returns whether a node that lacks a segment can store it. */
  private boolean hasRoomFor(Segment segment, Combined subject) {
    long refusing =
        subject.withoutRoom.stream().filter(it -> !segment.holders.contains(it)).count();
    return segment.holders.size() + refusing < nodes;
  }

  /** Omits the end of each sequence, because a reader cannot notice that it is missing. */
  private static Map<Set<String>, List<LostRange>> gaps(Combined subject) {
    Map<Set<String>, List<LostRange>> gaps = new HashMap<>();
    subject.sequences.forEach(
        (sequence, spans) -> {
          List<Placed> all = new ArrayList<>(spans);
          all.add(new Placed("", Span.of(State.KNOWN, sequence, 1, subject.lastOf(sequence))));
          Set<String> laterHolders = new HashSet<>();
          for (Segment segment : segments(all, 0).reversed()) {
            if (segment.holders.size() <= 1 && !segment.holders.containsAll(laterHolders)) {
              gaps.computeIfAbsent(segment.holders, _ -> new ArrayList<>())
                  .add(new LostRange(sequence, segment.first, segment.last));
            }
            laterHolders.addAll(segment.holders);
          }
        });
    return gaps;
  }

  /** Cuts a sequence at the ends of all spans and after one number, and omits what was removed. */
  private static List<Segment> segments(List<Placed> spans, long cutAfter) {
    TreeMap<Long, List<Placed>> starting = new TreeMap<>();
    starting.put(cutAfter + 1, new ArrayList<>());
    for (Placed placed : spans) {
      starting.computeIfAbsent(placed.span.first(), _ -> new ArrayList<>()).add(placed);
      starting.computeIfAbsent(placed.span.last() + 1, _ -> new ArrayList<>());
    }
    List<Segment> segments = new ArrayList<>();
    List<Placed> open = new ArrayList<>();
    starting.forEach(
        (first, added) -> {
          open.removeIf(placed -> placed.span.last() < first);
          open.addAll(added);
          if (!open.isEmpty() && open.stream().noneMatch(it -> it.span.state() == State.REMOVED)) {
            segments.add(segment(first, starting.higherKey(first) - first, open));
          }
        });
    return segments;
  }

  /** The shortest span gives the best estimate of the items. */
  private static Segment segment(long first, long numbers, List<Placed> covering) {
    Set<String> holders = new TreeSet<>();
    Span shortest = covering.getFirst().span;
    for (Placed placed : covering) {
      Span span = placed.span;
      if (span.state() == State.STORED) {
        holders.add(placed.node);
      }
      if (span.last() - span.first() < shortest.last() - shortest.first()) {
        shortest = span;
      }
    }
    return new Segment(first, first + numbers - 1, shortest.itemsIn(numbers), holders);
  }
}
