package io.starling.router.loop;

import java.util.ConcurrentModificationException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A mutable map from ids to objects: open addressing with linear probing, no entry objects and no
 * boxing. A key is any {@code long} except 0, which is never a WAMP id.
 *
 * <p>{@link #get}, {@link #put} and {@link #remove} take constant time on average. They allocate
 * only when the table grows (above three quarters full) or shrinks (after staying below one eighth,
 * and never below 128 slots). A map that was never filled owns no table. Ascending and random ids
 * spread evenly, but crafted collisions make an operation linear. So a map whose keys a peer
 * chooses needs a size limit.
 *
 * <p>Threads: belongs to one thread.
 *
 * @param <V> the values, never null
 */
public final class LongMap<V> {

  private static final int CAPACITY_FIRST = 4;
  private static final int CAPACITY_SHRUNK_MIN = 128;
  // Shared by all empty maps. It counts as full, so nothing is ever written to it.
  private static final long[] NO_KEYS = {0};
  private static final @Nullable Object[] NO_VALUES = {null};

  /** Receives the entries of a map. */
  @FunctionalInterface
  public interface EntryConsumer<V> {
    void accept(long key, V value);
  }

  // A slot is free if its key is 0. There is always a free slot, where probing ends.
  private long[] keys = NO_KEYS;
  private @Nullable Object[] values = NO_VALUES;
  private int shift;
  private int size;
  private int modifications;
  // Removals since the map was last a quarter full. They delay shrinking, so that a map that
  // repeatedly fills and empties, like a busy session's calls, keeps its table.
  private int sparseRemovals;

  public LongMap() {}

  /** Returns the value of a key, or null. */
  public @Nullable V get(long key) {
    return valueAt(find(key));
  }

  public boolean containsKey(long key) {
    return get(key) != null;
  }

  /**
   * Sets the value of a key.
   *
   * @param key not 0
   * @return the value that it replaces, or null
   */
  public @Nullable V put(long key, V value) {
    Objects.requireNonNull(value, "value");
    if (key == 0) {
      throw new IllegalArgumentException("key is 0");
    }
    int place = find(key);
    V old = valueAt(place);
    if (old == null) {
      place = insert(key, place);
    }
    values[place] = value;
    return old;
  }

  /** Removes a key and returns its value, or null when there was none. */
  public @Nullable V remove(long key) {
    int place = find(key);
    V old = valueAt(place);
    if (old != null) {
      modifications++;
      size--;
      closeGap(place);
      shrinkWhenSparse();
    }
    return old;
  }

  private void shrinkWhenSparse() {
    if (keys.length > CAPACITY_SHRUNK_MIN
        && size < keys.length >>> 3
        && ++sparseRemovals > keys.length) {
      resize(keys.length >>> 1);
      sparseRemovals = 0;
    }
  }

  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /** Removes all entries and releases the table. */
  public void clear() {
    modifications++;
    keys = NO_KEYS;
    values = NO_VALUES;
    size = 0;
  }

  /**
   * Visits all entries, in no particular order.
   *
   * @throws ConcurrentModificationException if the consumer adds or removes a key
   */
  public void forEach(EntryConsumer<? super V> consumer) {
    int expected = modifications;
    for (int place = 0; place < keys.length; place++) {
      V value = valueAt(place);
      if (value != null) {
        consumer.accept(keys[place], value);
        if (modifications != expected) {
          throw new ConcurrentModificationException("the map was changed by its own iteration");
        }
      }
    }
  }

  /** Returns the number of slots, for tests of growing and shrinking. */
  int capacity() {
    return keys.length < CAPACITY_FIRST ? 0 : keys.length;
  }

  /** Returns the slot of a key, or the free slot where probing for it ended. */
  private int find(long key) {
    int place = home(key);
    while (keys[place] != key && keys[place] != 0) {
      place = next(place);
    }
    return place;
  }

  private int insert(long key, int freePlace) {
    modifications++;
    int place = freePlace;
    int sizeMax = keys.length - ((keys.length + 3) >>> 2);
    if (size >= sizeMax) {
      resize(Math.max(CAPACITY_FIRST, keys.length << 1));
      place = find(key);
    }
    keys[place] = key;
    size++;
    if (size >= keys.length >>> 2) {
      sparseRemovals = 0;
    }
    return place;
  }

  /**
   * Backward-shift deletion: moves later entries of the same run back, so that probing never meets
   * a gap before its key and needs no tombstones.
   */
  private void closeGap(int freed) {
    int gap = freed;
    int mask = keys.length - 1;
    for (int place = next(gap); keys[place] != 0; place = next(place)) {
      int distanceFromHome = (place - home(keys[place])) & mask;
      int distanceFromGap = (place - gap) & mask;
      if (distanceFromHome >= distanceFromGap) {
        keys[gap] = keys[place];
        values[gap] = values[place];
        gap = place;
      }
    }
    keys[gap] = 0;
    values[gap] = null;
  }

  private void resize(int capacity) {
    long[] oldKeys = keys;
    @Nullable Object[] oldValues = values;
    keys = new long[capacity];
    values = new Object[capacity];
    shift = Long.numberOfLeadingZeros(capacity) + 1;
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldKeys[i] != 0) {
        int place = find(oldKeys[i]);
        keys[place] = oldKeys[i];
        values[place] = oldValues[i];
      }
    }
  }

  /** Fibonacci hashing: the highest bits of the product put consecutive ids far apart. */
  private int home(long key) {
    return (int) ((key * 0x9E3779B97F4A7C15L) >>> shift) & (keys.length - 1);
  }

  private int next(int place) {
    return (place + 1) & (keys.length - 1);
  }

  @SuppressWarnings("unchecked")
  private @Nullable V valueAt(int place) {
    return (V) values[place];
  }
}
