package io.starling.cli;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A list of objects that is asked for in parts, so that neither the node nor the command ever has
 * all of a long one. Objects that come or go meanwhile may be in it or not; all others are, once.
 */
public final class Listing implements Iterator<List<?>> {

  /** The most objects of one part. */
  static final int PART = 1000;

  private final BiFunction<Integer, @Nullable Object, List<?>> source;
  private final @Nullable String name;
  private long left;
  private @Nullable Object after;
  private boolean isEnded;
  private boolean isCut;

  /**
   * Makes a list.
   *
   * @param source returns so many objects at most behind a name, or with null the first
   * @param name the key of an object's name; null when the object itself is told instead
   * @param limit the most objects in all
   * @param after the name that the list begins behind, or null
   */
  public Listing(
      BiFunction<Integer, @Nullable Object, List<?>> source,
      @Nullable String name,
      long limit,
      @Nullable Object after) {
    this.source = source;
    this.name = name;
    this.left = limit;
    this.after = after;
  }

  @Override
  public boolean hasNext() {
    return !isEnded;
  }

  /** Returns the next part, which may be empty when it is the last. */
  @Override
  public List<?> next() {
    int wanted = (int) Math.min(PART, left);
    // One more than the last part needs shows whether the limit cuts the list.
    List<?> found = source.apply(wanted > 0 && wanted == left ? wanted + 1 : wanted, after);
    isCut = wanted == left && found.size() > wanted;
    List<?> part = isCut ? found.subList(0, wanted) : found;
    left -= part.size();
    isEnded = part.size() < wanted || left <= 0;
    if (!part.isEmpty()) {
      Object last = part.getLast();
      after = name == null ? last : ((Map<?, ?>) last).get(name);
    }
    return part;
  }

  /** Returns where the list continues beyond the limit; null if it does not. */
  @Nullable Object rest() {
    return isCut ? after : null;
  }

  /** Gives all parts to who prints them, until nobody reads that: the rest may take minutes. */
  public void printOn(Terminal terminal, Consumer<List<?>> printer) {
    while (hasNext() && !terminal.isUnread()) {
      printer.accept(next());
    }
  }
}
