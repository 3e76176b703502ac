package io.starling.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * A causal context: the writes that a write has overwritten. It has one dot per actor, which also
 * covers that actor's earlier writes of the same field.
 *
 * @param dots sorted, at most one per actor
 */
public record Context(List<Dot> dots) {

  /** The context of a write that overwrote nothing. */
  public static final Context EMPTY = new Context(List.of());

  public Context {
    dots = List.copyOf(dots);
  }

  /** Returns a context that covers all writes in a clock. */
  static Context of(Clock clock) {
    List<Dot> dots = new ArrayList<>();
    clock.forEach((actor, head) -> dots.add(new Dot(actor, head)));
    return dots.isEmpty() ? EMPTY : new Context(dots);
  }

  /** Returns the context of a write that overwrites cells. */
  static Context over(Collection<Cell> cells) {
    if (cells.isEmpty()) {
      return EMPTY;
    }
    TreeMap<Actor, Dot> latest = new TreeMap<>();
    for (Cell cell : cells) {
      latest.merge(cell.dot().actor(), cell.dot(), Context::later);
      for (Dot dot : cell.context().dots) {
        latest.merge(dot.actor(), dot, Context::later);
      }
    }
    return new Context(List.copyOf(latest.values()));
  }

  /** Returns this context, extended by all writes in a clock. */
  Context with(Clock clock) {
    TreeMap<Actor, Dot> latest = new TreeMap<>();
    dots.forEach(dot -> latest.put(dot.actor(), dot));
    of(clock).dots.forEach(dot -> latest.merge(dot.actor(), dot, Context::later));
    return new Context(List.copyOf(latest.values()));
  }

  private static Dot later(Dot a, Dot b) {
    return a.counter() > b.counter() ? a : b;
  }

  /** Returns whether a write was overwritten. */
  public boolean covers(Dot dot) {
    for (Dot own : dots) {
      if (own.actor().equals(dot.actor())) {
        return dot.counter() <= own.counter();
      }
    }
    return false;
  }
}
