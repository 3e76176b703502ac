package io.starling.router.routing;

import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable hash map. A change returns a new map that shares all but O(log n) of its structure
 * with the old one.
 *
 * <p>It is a compressed hash array mapped trie (CHAMP, by Steindorfer and Vinju): two bitmaps mark
 * which of a node's 32 slots hold an entry, and which a child. {@link #get} visits at most seven
 * nodes and allocates nothing; {@link #put} and {@link #remove} copy the nodes on the path.
 * Colliding keys also cost O(log n) if they are {@link Comparable}, which defeats hash flooding.
 * Otherwise they are searched linearly.
 *
 * <p>Threads: immutable, if keys and values are.
 *
 * @param <K> the keys, never null
 * @param <V> the values, never null
 */
public final class PersistentMap<K, V> implements Iterable<Map.Entry<K, V>> {

  private static final PersistentMap<?, ?> EMPTY = new PersistentMap<>(BitmapNode.empty(), 0);

  private final BitmapNode<K, V> root;
  private final int size;

  private PersistentMap(BitmapNode<K, V> root, int size) {
    this.root = root;
    this.size = size;
  }

  @SuppressWarnings("unchecked")
  public static <K, V> PersistentMap<K, V> empty() {
    return (PersistentMap<K, V>) EMPTY;
  }

  /** Returns the value of a key, or null. */
  public @Nullable V get(K key) {
    return root.find(key, hash(key));
  }

  public boolean containsKey(K key) {
    return get(key) != null;
  }

  /** Returns a map in which the key has this value, or this map if it has that same object. */
  @SuppressWarnings(
      "ReferenceEquality") // Equal values may differ in what the caller wants to keep.
  public PersistentMap<K, V> put(K key, V value) {
    Objects.requireNonNull(value, "value");
    V old = get(key);
    if (old == value) {
      return this;
    }
    BitmapNode<K, V> newRoot = root.put(key, value, hash(key), 0);
    return new PersistentMap<>(newRoot, old == null ? size + 1 : size);
  }

  /** Returns a map without the key, or this map if the key is absent. */
  public PersistentMap<K, V> remove(K key) {
    if (!containsKey(key)) {
      return this;
    }
    return size == 1 ? empty() : new PersistentMap<>(root.remove(key, hash(key), 0), size - 1);
  }

  /**
   * Returns the keys that only one of two maps has, or whose values are not equal. Shared nodes are
   * skipped, so this costs O(log n) for each change if one map was derived from the other.
   */
  public Set<K> differingKeys(PersistentMap<K, V> other) {
    Set<K> keys = new HashSet<>();
    root.forEachUnshared(other.root, (key, _) -> keys.add(key));
    keys.removeIf(key -> Objects.equals(get(key), other.get(key)));
    return keys;
  }

  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /** Visits all entries, in no particular order and without allocating. */
  public void forEach(BiConsumer<? super K, ? super V> consumer) {
    root.forEach(consumer);
  }

  /** Iterates over all entries, in the order of {@link #forEach(BiConsumer)}. */
  @Override
  public Iterator<Map.Entry<K, V>> iterator() {
    return new MapIterator<>(root);
  }

  /** Mixes a hash code across all its bits, because each level uses only five of them. */
  static int hash(Object key) {
    int h = key.hashCode() * 0x9E3779B9;
    return h ^ (h >>> 16);
  }
}
