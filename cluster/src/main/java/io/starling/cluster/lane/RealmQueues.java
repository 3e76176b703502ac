package io.starling.cluster.lane;

import io.starling.router.port.LinkOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The waiting items of one direction of a connection, with a queue for each key of {@link
 * LinkOrder}. The queue that has cost the least so far gets the next turn. A new queue starts one
 * turn ahead of the busy ones, so a quiet realm waits only for the turn in progress.
 *
 * <p>Threads: not thread-safe.
 *
 * @param <T> an item, such as a block of frames
 */
final class RealmQueues<T> {

  private record Entry<T>(int key, long sequence, T item, long costMin) {}

  /** An empty queue stays until its next turn is due, so that a pause does not cancel its debt. */
  private static final class Account<T> {
    final int key;
    final Deque<Entry<T>> entries = new ArrayDeque<>();
    long cost;

    Account(int key, long cost) {
      this.key = key;
      this.cost = cost;
    }
  }

  private final long turnCost;
  private final Map<Integer, Account<T>> accounts = new HashMap<>();
  private final PriorityQueue<Account<T>> byCost =
      new PriorityQueue<>(Comparator.comparingLong(account -> account.cost));
  private final Deque<Entry<T>> flushes = new ArrayDeque<>();

  /** The first barrier, and everything after it. */
  private final Deque<Entry<T>> ordered = new ArrayDeque<>();

  private long sequence;
  private int size;

  /** The highest cost that a queue had at the start of its turn. */
  private long level;

  private @Nullable Entry<T> inTurn;

  /** Creates empty queues. The cost of a usual turn is in the unit of {@link #endTurn}. */
  RealmQueues(long turnCost) {
    this.turnCost = turnCost;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Adds an item. One that is known to cost a whole turn gives a new queue no head start. */
  void add(int key, T item, long costMin) {
    Entry<T> entry = new Entry<>(key, sequence++, item, costMin);
    size++;
    if (key == LinkOrder.BARRIER || !ordered.isEmpty()) {
      ordered.addLast(entry);
    } else {
      admit(entry);
    }
  }

  private void admit(Entry<T> entry) {
    if (entry.key == LinkOrder.FLUSH) {
      flushes.addLast(entry);
    } else {
      accounts.computeIfAbsent(entry.key, _ -> openAccount(entry)).entries.addLast(entry);
    }
  }

  private Account<T> openAccount(Entry<T> first) {
    Account<T> account = new Account<>(first.key, level - Math.max(0, turnCost - first.costMin));
    byCost.add(account);
    return account;
  }

  /** Returns the item that new content with this key may join without breaking the order. */
  @Nullable T joinable(int key) {
    Account<T> account = accounts.get(key);
    Entry<T> last =
        ordered.isEmpty() && account != null ? account.entries.peekLast() : ordered.peekLast();
    return last != null && last.key == key && key != LinkOrder.FLUSH ? last.item : null;
  }

  /**
   * Returns the item whose turn it is, or null if there is none. {@link #endTurn} must follow.
   *
   * @param blocked the keys of the realms that skip their turns
   */
  @Nullable T beginTurn(Set<Integer> blocked) {
    Entry<T> next = next(blocked);
    inTurn = next;
    return next == null ? null : next.item;
  }

  private @Nullable Entry<T> next(Set<Integer> blocked) {
    if (size == ordered.size()) {
      return ordered.peekFirst();
    }
    Entry<T> flush = flushes.peekFirst();
    if (flush != null && isOldest(flush)) {
      return flush;
    }
    List<Account<T>> skipped = new ArrayList<>(0);
    Account<T> account = byCost.poll();
    while (account != null && (account.entries.isEmpty() || blocked.contains(account.key))) {
      if (account.entries.isEmpty()) {
        accounts.remove(account.key);
      } else {
        skipped.add(account);
      }
      account = byCost.poll();
    }
    byCost.addAll(skipped);
    if (account == null) {
      return null;
    }
    level = Math.max(level, account.cost);
    return account.entries.getFirst();
  }

  private boolean isOldest(Entry<T> entry) {
    return accounts.values().stream()
        .allMatch(
            other -> other.entries.isEmpty() || other.entries.getFirst().sequence > entry.sequence);
  }

  /**
   * Charges the turn to its queue.
   *
   * @param isDone whether to remove the item; otherwise it gets its queue's next turn too
   */
  void endTurn(long cost, boolean isDone) {
    Entry<T> entry = inTurn;
    if (entry == null) {
      return; // The queues were cleared during the turn.
    }
    inTurn = null;
    Account<T> account = accounts.get(entry.key);
    if (account != null) {
      account.cost += cost;
      byCost.add(account);
    }
    if (!isDone) {
      return;
    }
    if (account != null) {
      account.entries.removeFirst();
    } else if (entry.key == LinkOrder.FLUSH) {
      flushes.removeFirst();
    } else {
      removeBarrier();
    }
    if (--size == 0) {
      forgetCosts();
    }
  }

  private void removeBarrier() {
    ordered.removeFirst();
    while (!ordered.isEmpty() && ordered.getFirst().key != LinkOrder.BARRIER) {
      admit(ordered.removeFirst());
    }
  }

  private void forgetCosts() {
    accounts.clear();
    byCost.clear();
    level = 0;
  }

  /** Removes all items, and passes them to an action. */
  void clear(Consumer<T> action) {
    Consumer<Entry<T>> ofEntry = entry -> action.accept(entry.item);
    accounts.values().forEach(account -> account.entries.forEach(ofEntry));
    flushes.forEach(ofEntry);
    ordered.forEach(ofEntry);
    flushes.clear();
    ordered.clear();
    forgetCosts();
    size = 0;
    inTurn = null;
  }
}
