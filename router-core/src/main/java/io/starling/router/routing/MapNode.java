package io.starling.router.routing;

import java.util.function.BiConsumer;

/** An immutable node of a {@link PersistentMap}, with entries and child nodes. */
sealed interface MapNode<K, V> permits BitmapNode, CollisionNode {

  /** Returns the number of entries in the node itself. */
  int entryCount();

  K keyAt(int entry);

  V valueAt(int entry);

  int childCount();

  MapNode<K, V> childAt(int child);

  /** Returns this node with the key set. */
  MapNode<K, V> put(K key, V value, int hash, int shift);

  /** Returns this node without a key. The subtree must contain that key and at least one other. */
  MapNode<K, V> remove(K key, int hash, int shift);

  default void forEach(BiConsumer<? super K, ? super V> consumer) {
    for (int i = 0, count = entryCount(); i < count; i++) {
      consumer.accept(keyAt(i), valueAt(i));
    }
    for (int i = 0, count = childCount(); i < count; i++) {
      childAt(i).forEach(consumer);
    }
  }
}
