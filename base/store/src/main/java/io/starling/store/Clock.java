package io.starling.store;

import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The set of all writes that a node has seen: for each actor all up to a counter, its head. What is
 * in the clock and not in the map was overwritten or removed. Immutable.
 */
public final class Clock {

  /** Of a node that has seen nothing. */
  public static final Clock EMPTY = new Clock(Map.of());

  /** Sorted; none is 0. */
  private final Map<Actor, Long> heads;

  private Clock(Map<Actor, Long> heads) {
    this.heads = heads;
  }

  /** Returns whether a write was seen. */
  public boolean has(Dot dot) {
    return dot.counter() <= head(dot.actor());
  }

  /** Returns up to which counter the writes of an actor were seen; 0 for none. */
  public long head(Actor actor) {
    return heads.getOrDefault(actor, 0L);
  }

  /** Returns whether all that another clock has was seen. */
  public boolean covers(Clock other) {
    Iterator<Map.Entry<Actor, Long>> ours = heads.entrySet().iterator();
    for (Map.Entry<Actor, Long> theirs : other.heads.entrySet()) {
      int order = -1;
      long head = 0;
      while (order < 0 && ours.hasNext()) { // Both are sorted.
        Map.Entry<Actor, Long> own = ours.next();
        order = own.getKey().compareTo(theirs.getKey());
        head = own.getValue();
      }
      if (order != 0 || head < theirs.getValue()) {
        return false;
      }
    }
    return true;
  }

  /** Returns how many writes another clock has that this one has not. */
  public long lacking(Clock other) {
    long lacking = 0;
    for (Map.Entry<Actor, Long> theirs : other.heads.entrySet()) {
      lacking += Math.max(0, theirs.getValue() - head(theirs.getKey()));
    }
    return lacking;
  }

  /** Returns what was seen by both. */
  public Clock meet(Clock other) {
    TreeMap<Actor, Long> both = new TreeMap<>();
    heads.forEach(
        (actor, head) -> {
          long least = Math.min(head, other.head(actor));
          if (least > 0) {
            both.put(actor, least);
          }
        });
    return new Clock(both);
  }

  /** Returns what was seen by either. */
  public Clock join(Clock other) {
    Builder joined = new Builder(this);
    joined.add(other);
    return joined.build();
  }

  /** Returns the part of this clock that another has not, with the heads as they are here. */
  public Clock beyond(Clock other) {
    TreeMap<Actor, Long> beyond = new TreeMap<>(heads);
    beyond.entrySet().removeIf(ours -> ours.getValue() <= other.head(ours.getKey()));
    return new Clock(beyond);
  }

  /** Returns the part that nodes share, where each realm counts how often it was dropped. */
  Clock shared(Map<String, Integer> incarnations) {
    TreeMap<Actor, Long> shared = new TreeMap<>(heads);
    shared.keySet().removeIf(actor -> actor.generation() == Authors.UNSHARED);
    incarnations.forEach(
        (realm, incarnation) -> {
          UUID name = UUID.nameUUIDFromBytes(realm.getBytes(StandardCharsets.UTF_8));
          shared.merge(new Actor(name, 1), (long) incarnation, Math::max);
        });
    return new Clock(shared);
  }

  /** Returns a number that is the same for equal clocks, in all processes. */
  public long hash() {
    long hash = 0;
    for (Map.Entry<Actor, Long> head : heads.entrySet()) {
      hash =
          Fingerprint.mix(
              hash + 0x9E3779B97F4A7C15L ^ head.getKey().node().getMostSignificantBits());
      hash = Fingerprint.mix(hash ^ head.getKey().node().getLeastSignificantBits());
      hash = Fingerprint.mix(hash ^ head.getKey().generation());
      hash = Fingerprint.mix(hash ^ head.getValue());
    }
    return hash;
  }

  Map<Actor, Long> heads() {
    return heads;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Clock clock && clock.heads.equals(heads);
  }

  @Override
  public int hashCode() {
    return heads.hashCode();
  }

  @Override
  public String toString() {
    return heads.toString();
  }

  /** Collects dots for a new clock. */
  static final class Builder {

    private final TreeMap<Actor, Long> heads;

    Builder(Clock from) {
      heads = new TreeMap<>(from.heads);
    }

    boolean has(Dot dot) {
      return dot.counter() <= head(dot.actor());
    }

    long head(Actor actor) {
      return heads.getOrDefault(actor, 0L);
    }

    void head(Actor actor, long head) {
      if (head > 0) {
        heads.merge(actor, head, Math::max);
      }
    }

    void add(Clock other) {
      other.heads.forEach(this::head);
    }

    Clock build() {
      return new Clock(new TreeMap<>(heads));
    }
  }
}
