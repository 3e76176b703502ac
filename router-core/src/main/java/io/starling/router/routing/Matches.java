package io.starling.router.routing;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A reusable list for the results of {@link PatternTable#matchAll}, so that a publication allocates
 * nothing once the list has grown.
 *
 * <pre>{@code
 * table.matchAll(topic, matches);
 * for (int i = 0; i < matches.size(); i++) { deliver(matches.get(i)); }
 * matches.clear();
 * }</pre>
 *
 * <p>Threads: belongs to one thread.
 *
 * @param <V> the values, never null
 */
public final class Matches<V> {

  private static final int CAPACITY_FIRST = 16;
  private static final int CAPACITY_KEPT_MAX = 4096;

  private @Nullable Object[] values = new Object[CAPACITY_FIRST];
  private int size;

  public Matches() {}

  public void add(V value) {
    if (size == values.length) {
      values = Arrays.copyOf(values, size * 2);
    }
    values[size++] = value;
  }

  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /** Returns the value at a position from 0 to {@code size() - 1}. */
  @SuppressWarnings("unchecked")
  public V get(int index) {
    Objects.checkIndex(index, size);
    return (V) Objects.requireNonNull(values[index]);
  }

  /** Removes all values and their references. Keeps the capacity unless it is very large. */
  public void clear() {
    if (values.length > CAPACITY_KEPT_MAX) {
      values = new Object[CAPACITY_FIRST];
    } else {
      Arrays.fill(values, 0, size, null);
    }
    size = 0;
  }
}
