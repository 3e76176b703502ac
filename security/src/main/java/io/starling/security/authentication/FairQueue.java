package io.starling.security.authentication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A bounded round-robin queue of parties, and of the members in each party. A party with many items
 * delays the others by only one item, and cannot displace them: an overflow evicts the newest item
 * of the largest member of the largest party.
 *
 * <p>Threads: one at a time.
 */
final class FairQueue<T> {

  /**
   * The owner of an item.
   *
   * @param member the party itself if it has no members
   * @param bytes the item's size, at least 1
   */
  record Owner(Object party, Object member, int bytes) {}

  /**
   * The queue's capacity.
   *
   * @param places the number of items that always fit
   * @param bytes the limit on the total size when there are more items
   */
  record Room(int places, long bytes) {}

  private record Item<T>(T value, int bytes) {}

  /** The items of one member or group. */
  private abstract static sealed class Line<T> permits Member, Group {
    private final Object name;
    long bytes;

    /** The sequence number of the last item added, counted across all lines. */
    private long latest;

    Line(Object name) {
      this.name = name;
    }

    abstract void add(Owner owner, Item<T> item, long number);

    /** Takes the item whose turn it is. */
    abstract Item<T> first();

    /** Takes the newest item of the largest member. */
    abstract Item<T> last();
  }

  private static final class Member<T> extends Line<T> {
    private final Deque<Item<T>> items = new ArrayDeque<>(1);

    Member(Object name) {
      super(name);
    }

    @Override
    void add(Owner owner, Item<T> item, long number) {
      items.add(item);
    }

    @Override
    Item<T> first() {
      return items.remove();
    }

    @Override
    Item<T> last() {
      return items.removeLast();
    }
  }

  /** Lines that take turns. */
  private static final class Group<T> extends Line<T> {
    private final Function<Owner, Object> naming;
    private final Function<Object, Line<T>> making;

    /** In round-robin order. */
    private final LinkedHashMap<Object, Line<T>> lines = new LinkedHashMap<>();

    /** The largest line is last. Among equals, the one with the newest item is last. */
    private final TreeSet<Line<T>> bySize =
        new TreeSet<>(
            Comparator.<Line<T>>comparingLong(line -> line.bytes)
                .thenComparingLong(line -> line.latest));

    Group(Object name, Function<Owner, Object> naming, Function<Object, Line<T>> making) {
      super(name);
      this.naming = naming;
      this.making = making;
    }

    @Override
    void add(Owner owner, Item<T> item, long number) {
      Line<T> line = lines.computeIfAbsent(naming.apply(owner), making);
      bySize.remove(line);
      line.add(owner, item, number);
      line.bytes += item.bytes;
      line.latest = number;
      bySize.add(line);
    }

    @Override
    Item<T> first() {
      Line<T> line = lines.pollFirstEntry().getValue();
      Item<T> item = take(line, Line::first);
      if (line.bytes > 0) {
        lines.put(line.name, line);
      }
      return item;
    }

    @Override
    Item<T> last() {
      Line<T> line = bySize.last();
      Item<T> item = take(line, Line::last);
      if (line.bytes == 0) {
        lines.remove(line.name);
      }
      return item;
    }

    private Item<T> take(Line<T> line, Function<Line<T>, Item<T>> end) {
      bySize.remove(line);
      Item<T> item = end.apply(line);
      line.bytes -= item.bytes;
      if (line.bytes > 0) {
        bySize.add(line);
      }
      return item;
    }
  }

  private final Room room;
  private final Group<T> parties =
      new Group<>("all", Owner::party, party -> new Group<>(party, Owner::member, Member::new));
  private long added;
  private int size;
  private long bytes;

  FairQueue(Room room) {
    this.room = room;
  }

  /** Adds an item, and returns the evicted items, which may include the new one. */
  List<T> add(Owner owner, T value) {
    parties.add(owner, new Item<>(value, owner.bytes), ++added);
    size++;
    bytes += owner.bytes;
    if (hasRoom()) {
      return List.of();
    }
    List<T> displaced = new ArrayList<>(1);
    while (!hasRoom()) {
      displaced.add(taken(parties.last()));
    }
    return displaced;
  }

  private boolean hasRoom() {
    return size <= room.places || bytes <= room.bytes;
  }

  /** Takes the next item, or null if there is none. Its owner moves to the back. */
  @Nullable T poll() {
    return size == 0 ? null : taken(parties.first());
  }

  private T taken(Item<T> item) {
    size--;
    bytes -= item.bytes;
    return item.value;
  }

  int size() {
    return size;
  }
}
