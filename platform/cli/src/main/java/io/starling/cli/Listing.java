package io.starling.cli;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a list page by page, so that neither the node nor the command holds all of it. Objects
 * that are added or removed concurrently may be missed. All others appear exactly once.
 */
public final class Listing implements Iterator<List<?>> {

  /** The maximum page size. */
  static final int PART = 1000;

  private final BiFunction<Integer, @Nullable Object, List<?>> source;
  private final @Nullable String name;
  private long left;
  private @Nullable Object after;
  private boolean isEnded;
  private boolean isCut;

  /**
   * Creates a listing.
   *
   * @param source takes a page size and the name to start after (null at first), and returns a page
   * @param name the key of an object's name; null if the object itself is the cursor
   * @param limit the maximum total number of objects
   * @param after the name to start after, or null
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

  /** Returns the next page. The last page can be empty. */
  @Override
  public List<?> next() {
    int wanted = (int) Math.min(PART, left);
    // An extra object on the last page shows whether the limit truncates the list.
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

  /** Prints all pages. Stops if the output is closed, because the rest may take minutes. */
  public void printOn(Terminal terminal, Consumer<List<?>> printer) {
    while (hasNext() && !terminal.isUnread()) {
      printer.accept(next());
    }
  }
}
