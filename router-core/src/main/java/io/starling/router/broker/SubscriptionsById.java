package io.starling.router.broker;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A hash table of subscriptions with linear probing. It stores only a reference per entry, because
 * a node of a large cluster knows millions of subscriptions. Ids are keyed hashes already.
 *
 * <p>Threads: guarded by the realm's write section.
 */
final class SubscriptionsById {

  private static final int CAPACITY_MIN = 4;

  private @Nullable Subscription[] table = new Subscription[CAPACITY_MIN];
  private int size;

  @Nullable Subscription get(long id) {
    return table[slot(id)];
  }

  /** Adds a subscription, or replaces the one with its id. */
  void put(Subscription subscription) {
    int slot = slot(subscription.id());
    size += table[slot] == null ? 1 : 0;
    table[slot] = subscription;
    if (4L * size > 3L * table.length) {
      resize(2 * table.length);
    }
  }

  void remove(long id) {
    int slot = slot(id);
    if (table[slot] == null) {
      return;
    }
    table[slot] = null;
    size--;
    // Later entries of the same run may have skipped this slot.
    for (slot = next(slot); table[slot] != null; slot = next(slot)) {
      Subscription moved = Objects.requireNonNull(table[slot]);
      table[slot] = null;
      table[slot(moved.id())] = moved;
    }
    if (table.length > CAPACITY_MIN && 8L * size < table.length) {
      resize(table.length / 2);
    }
  }

  /** Returns the slot of an id, or the free slot where it belongs. */
  private int slot(long id) {
    int slot = (int) id & (table.length - 1);
    for (Subscription other = table[slot]; other != null && other.id() != id; other = table[slot]) {
      slot = next(slot);
    }
    return slot;
  }

  private int next(int slot) {
    return (slot + 1) & (table.length - 1);
  }

  private void resize(int capacity) {
    @Nullable Subscription[] old = table;
    table = new Subscription[capacity];
    for (Subscription subscription : old) {
      if (subscription != null) {
        table[slot(subscription.id())] = subscription;
      }
    }
  }
}
