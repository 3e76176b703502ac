package io.starling.router.heap;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Function;

/**
 * A queue in which users take turns, and each user's items stay in order. However much one user has
 * queued, another user's first item waits for only one of them.
 *
 * <p>Threads: one at a time.
 */
public final class UserTurns<T> {

  /** The user of work that the node does for itself, or for many users at once. */
  public static final String NODE = "";

  private final Function<T, String> userOf;
  private final SequencedMap<String, SequencedSet<T>> byUser = new LinkedHashMap<>();
  private int size;

  /** Creates an empty queue. An item's user must not change. */
  public UserTurns(Function<T, String> userOf) {
    this.userOf = userOf;
  }

  /** Adds an item, unless it is already queued. */
  public void add(T item) {
    if (byUser.computeIfAbsent(userOf.apply(item), _ -> new LinkedHashSet<>()).add(item)) {
      size++;
    }
  }

  /** Removes an item without using a turn, and returns whether it was queued. */
  public boolean remove(T item) {
    String user = userOf.apply(item);
    SequencedSet<T> own = byUser.get(user);
    if (own == null || !own.remove(item)) {
      return false;
    }
    if (own.isEmpty()) {
      byUser.remove(user);
    }
    size--;
    return true;
  }

  /** Returns the item whose turn it is. The queue must not be empty. */
  public T getFirst() {
    return byUser.firstEntry().getValue().getFirst();
  }

  /** Removes that item, and passes the turn to the next user. */
  public T removeFirst() {
    Map.Entry<String, SequencedSet<T>> turn = byUser.pollFirstEntry();
    T item = turn.getValue().removeFirst();
    if (!turn.getValue().isEmpty()) {
      byUser.putLast(turn.getKey(), turn.getValue());
    }
    size--;
    return item;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  public int size() {
    return size;
  }

  /** Returns whether a user has an item in the queue. */
  public boolean hasItemOf(String user) {
    return byUser.containsKey(user);
  }
}
