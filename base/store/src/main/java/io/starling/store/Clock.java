package io.starling.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongBinaryOperator;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A vector clock: the writes that a node has seen. For each actor, it holds the highest counter,
 * called the head. A write that is in the clock but not in the store was overwritten or removed.
 * Immutable.
 */
public final class Clock {

  /** The clock of a node that has seen no write. */
  public static final Clock EMPTY = new Clock(new Actor[0], new long[0]);

  /** Sorted, so that two clocks are compared and combined in one pass. */
  private final Actor[] actors;

  /** The head of each actor; none is 0. */
  private final long[] heads;

  private Clock(Actor[] actors, long[] heads) {
    this.actors = actors;
    this.heads = heads;
  }

  private static Clock of(NavigableMap<Actor, Long> heads) {
    return new Clock(
        heads.keySet().toArray(Actor[]::new),
        heads.values().stream().mapToLong(Long::longValue).toArray());
  }

  /** Returns the actors with at least one write in this clock. */
  public List<Actor> actors() {
    return List.of(actors);
  }

  /** Returns whether a write was seen. */
  public boolean has(Dot dot) {
    return dot.counter() <= head(dot.actor());
  }

  /** Returns the highest counter seen from an actor; 0 for none. */
  public long head(Actor actor) {
    int index = Arrays.binarySearch(actors, actor);
    return index < 0 ? 0 : heads[index];
  }

  /** Returns whether this clock includes all writes of the other. */
  public boolean covers(Clock other) {
    if (other.actors.length > actors.length) {
      return false;
    }
    int ours = 0;
    for (int theirs = 0; theirs < other.actors.length; theirs++) {
      int order = -1;
      while (order < 0 && ours < actors.length) {
        order = actors[ours++].compareTo(other.actors[theirs]);
      }
      if (order != 0 || heads[ours - 1] < other.heads[theirs]) {
        return false;
      }
    }
    return true;
  }

  /** Returns how many of the other clock's writes this one lacks. */
  public long lacking(Clock other) {
    long lacking = 0;
    for (int i = 0; i < other.actors.length; i++) {
      lacking += Math.max(0, other.heads[i] - head(other.actors[i]));
    }
    return lacking;
  }

  /** Returns the intersection of the clocks. */
  public Clock meet(Clock other) {
    if (other.covers(this)) {
      return this;
    }
    return covers(other) ? other : combine(other, Math::min);
  }

  /** Returns the union of the clocks. */
  public Clock join(Clock other) {
    if (covers(other)) {
      return this;
    }
    return other.covers(this) ? other : combine(other, Math::max);
  }

  /** Returns this clock's heads that are higher than the other clock's. */
  public Clock beyond(Clock other) {
    return combine(other, (ours, theirs) -> ours > theirs ? ours : 0);
  }

  /**
   * Applies a rule to both heads of each actor. A shared clock has an actor for every deleted
   * realm, so a first pass finds the size of the result, which is often small.
   */
  private Clock combine(Clock other, LongBinaryOperator rule) {
    int size = merge(other, rule, (_, _, _) -> {});
    Actor[] newActors = new Actor[size];
    long[] newHeads = new long[size];
    merge(
        other,
        rule,
        (index, actor, head) -> {
          newActors[index] = actor;
          newHeads[index] = head;
        });
    return new Clock(newActors, newHeads);
  }

  private interface MergedHeads {
    void set(int index, Actor actor, long head);
  }

  /** Passes on the rule's positive results, and returns their number. A missing head is 0. */
  private int merge(Clock other, LongBinaryOperator rule, MergedHeads result) {
    int size = 0;
    int ours = 0;
    int theirs = 0;
    while (ours < actors.length || theirs < other.actors.length) {
      int order;
      if (ours == actors.length) {
        order = 1;
      } else if (theirs == other.actors.length) {
        order = -1;
      } else {
        order = actors[ours].compareTo(other.actors[theirs]);
      }
      Actor actor = order <= 0 ? actors[ours] : other.actors[theirs];
      long own = order <= 0 ? heads[ours++] : 0;
      long head = rule.applyAsLong(own, order >= 0 ? other.heads[theirs++] : 0);
      if (head > 0) {
        result.set(size++, actor, head);
      }
    }
    return size;
  }

  /** Returns this clock without the actors of local entries. */
  Clock shared() {
    NavigableMap<Actor, Long> shared = heads();
    shared.keySet().removeIf(actor -> actor.generation() == Authors.UNSHARED);
    return of(shared);
  }

  /**
   * Returns a clock with one actor per realm, whose head counts its drops. It hashes every name.
   */
  static Clock ofDrops(Map<String, Integer> incarnations) {
    NavigableMap<Actor, Long> drops = new TreeMap<>();
    incarnations.forEach(
        (realm, incarnation) -> {
          UUID name = UUID.nameUUIDFromBytes(realm.getBytes(StandardCharsets.UTF_8));
          drops.merge(new Actor(name, 1), (long) incarnation, Math::max);
        });
    return of(drops);
  }

  /** Returns a hash that is stable across processes. */
  public long hash() {
    long hash = 0;
    for (int i = 0; i < actors.length; i++) {
      UUID node = actors[i].node();
      hash = Fingerprint.mix(hash + 0x9E3779B97F4A7C15L ^ node.getMostSignificantBits());
      hash = Fingerprint.mix(hash ^ node.getLeastSignificantBits());
      hash = Fingerprint.mix(hash ^ actors[i].generation());
      hash = Fingerprint.mix(hash ^ heads[i]);
    }
    return hash;
  }

  /** Returns a copy of the heads. */
  NavigableMap<Actor, Long> heads() {
    NavigableMap<Actor, Long> copy = new TreeMap<>();
    forEach(copy::put);
    return copy;
  }

  int size() {
    return actors.length;
  }

  /** Passes each actor with its head, in the order of the actors. */
  void forEach(ObjLongConsumer<Actor> action) {
    for (int i = 0; i < actors.length; i++) {
      action.accept(actors[i], heads[i]);
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Clock clock
        && Arrays.equals(clock.heads, heads)
        && Arrays.equals(clock.actors, actors);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(actors) + Arrays.hashCode(heads);
  }

  @Override
  public String toString() {
    return heads().toString();
  }

  /** Collects dots for a new clock. */
  static final class Builder {

    private final NavigableMap<Actor, Long> added = new TreeMap<>();
    private Clock base;

    Builder(Clock from) {
      base = from;
    }

    boolean has(Dot dot) {
      return dot.counter() <= head(dot.actor());
    }

    long head(Actor actor) {
      return Math.max(base.head(actor), added.getOrDefault(actor, 0L));
    }

    void head(Actor actor, long head) {
      if (head > 0) {
        added.merge(actor, head, Math::max);
      }
    }

    void add(Clock other) {
      base = base.join(other);
    }

    Clock build() {
      return base.join(of(added));
    }
  }
}
