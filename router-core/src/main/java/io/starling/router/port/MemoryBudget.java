package io.starling.router.port;

import io.starling.router.heap.NodeMemory;
import io.starling.router.heap.UserTurns;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The memory that a node holds outside sessions: pages of histories, parsed payloads, deduplication
 * ids. Holders reserve memory before they allocate it:
 *
 * <pre>{@code
 * MemoryAccount account = budget.account(realm, MemoryHolder.CONSUMERS);
 * try (Reservation memory = account.reserve(reader.parsedSize(payload))) {
 *   List<Object> args = reader.args(payload, memory);
 *   ...
 * }
 * }</pre>
 *
 * <p>A realm's share is half of what the other realms leave, so memory remains for the next realm
 * however many take all they can. A {@link MemoryHolder} may use a percentage of that share. An
 * account that holds nothing may exceed the share with one item, so one holder cannot stall the
 * other holders of its realm. That item gets up to two thirds of the free memory, or an eighth if
 * the realm has already exceeded its share.
 *
 * <p>Long-lived holders divide three quarters of the budget by the same rule. The last quarter
 * therefore always returns to the holders that wait for memory.
 *
 * <p>Threads: safe for all.
 */
public final class MemoryBudget {

  /** The maximum number of waiting reservations of one account, besides each user's first. */
  static final int WAITERS_MAX = 100_000;

  /**
   * These holders wait for memory, and take it as soon as it is free. Together they leave a quarter
   * of a realm's share to the holders that would be refused, such as requests.
   */
  private static final List<MemoryHolder> BACKLOG_HOLDERS =
      List.of(MemoryHolder.FOLLOWERS, MemoryHolder.BACKLOGS, MemoryHolder.DELIVERIES);

  /** The realm of memory that is charged to the node as a whole. */
  public static final Uri NO_REALM = Uri.of("");

  /**
   * What one holder has in one realm.
   *
   * @param waiting the number of reservations that wait for memory
   */
  public record Usage(Uri realm, MemoryHolder holder, long bytes, int waiting) {}

  /** A reservation that waits. Waiters are compared by identity. */
  private static final class Waiter {
    final MemoryAccount account;
    final String user;
    final long bytes;
    final CompletableFuture<Reservation> granted = new CompletableFuture<>();

    Waiter(MemoryAccount account, String user, long bytes) {
      this.user = user;
      this.account = account;
      this.bytes = bytes;
    }
  }

  private final NodeMemory.Pool pool;
  private final long size;
  private final long itemSize;
  private final Map<MemoryHolder, Long> refusals = new EnumMap<>(MemoryHolder.class);

  // The maps have no entries for zero bytes or empty queues, so a deleted realm leaves nothing.
  private final Map<Uri, Long> byRealm = new HashMap<>();
  private final Map<MemoryAccount, Long> byAccount = new HashMap<>();
  private final SequencedMap<MemoryAccount, UserTurns<Waiter>> waiters = new LinkedHashMap<>();
  private final Map<MemoryAccount.OfUser, Long> byUser = new HashMap<>();
  private long used;
  private long usedLongLived;
  private boolean isServing;

  /**
   * Creates an unused budget.
   *
   * @param size the node's total, in bytes
   * @param itemSize the limit for one item, such as a parsed payload, in bytes
   */
  public MemoryBudget(long size, long itemSize) {
    this(NodeMemory.separatePool(size), itemSize);
  }

  MemoryBudget(NodeMemory.Pool pool, long itemSize) {
    this.pool = pool;
    this.size = pool.size();
    this.itemSize = itemSize;
    pool.reportRealms(this::usedByRealm);
  }

  private synchronized Map<Uri, Long> usedByRealm() {
    Map<Uri, Long> copy = new HashMap<>(byRealm);
    copy.remove(NO_REALM);
    return copy;
  }

  /** Returns the account of a holder in a realm. */
  public MemoryAccount account(Uri realm, MemoryHolder holder) {
    return new MemoryAccount(this, realm, holder);
  }

  /** Returns the node's total, in bytes. */
  public long size() {
    return size;
  }

  /** Returns the reserved bytes of all realms. */
  public synchronized long used() {
    return used;
  }

  /** Returns the most that a holder can get in one realm, when other realms hold nothing. */
  public long limit(MemoryHolder holder) {
    return holder.partOf((holder.isLongLived() ? longLivedSize() : size) / 2);
  }

  /** Returns how often a holder was refused memory. */
  public synchronized long refusals(MemoryHolder holder) {
    return refusals.getOrDefault(holder, 0L);
  }

  /** Returns the accounts that hold memory or wait for it, largest first. */
  public synchronized List<Usage> usage() {
    SequencedSet<MemoryAccount> accounts = new LinkedHashSet<>(byAccount.keySet());
    accounts.addAll(waiters.keySet());
    List<Usage> usage = new ArrayList<>();
    for (MemoryAccount account : accounts) {
      UserTurns<Waiter> queue = waiters.get(account);
      usage.add(
          new Usage(
              account.realm(),
              account.holder(),
              byAccount.getOrDefault(account, 0L),
              queue == null ? 0 : queue.size()));
    }
    usage.sort(Comparator.comparingLong(Usage::bytes).reversed());
    return usage;
  }

  long itemLimit(MemoryHolder holder) {
    return Math.min(itemSize, limit(holder));
  }

  /** Charges an account if it has room. Counts a refusal otherwise. */
  synchronized boolean take(MemoryAccount account, long bytes) {
    if (!hasRoom(account, bytes)) {
      countRefusal(account);
      return false;
    }
    add(account, bytes);
    return true;
  }

  synchronized boolean takeFor(MemoryAccount.OfUser user, long bytes) {
    if (!hasRoom(user.shared(), bytes + byUser.getOrDefault(user, 0L) / 2)) {
      countRefusal(user.shared());
      return false;
    }
    addFor(user, bytes);
    return true;
  }

  synchronized void addFor(MemoryAccount.OfUser user, long bytes) {
    if (bytes != 0) {
      add(user.shared(), bytes);
      byUser.merge(user, bytes, MemoryBudget::sumUnlessZero);
    }
  }

  synchronized boolean hasRoom(MemoryAccount account, long bytes) {
    long free = size - used;
    if (account.realm().equals(NO_REALM)) {
      return bytes <= free;
    }
    long ofRealm = byRealm.getOrDefault(account.realm(), 0L);
    long ofAccount = byAccount.getOrDefault(account, 0L);
    // Other pools shrink the shares, but not a first item: they wake no waiter when they release.
    long share = (pool.limit() - used + ofRealm) / 2;
    if (account.holder().isLongLived()) {
      return ofRealm + bytes <= share
          && ofAccount + bytes <= account.holder().partOf(longLivedShare(account.realm()));
    }
    if (ofAccount == 0 && bytes <= itemLimit(account.holder())) {
      return bytes <= (ofRealm <= free ? free / 3 * 2 : free / 8);
    }
    return ofRealm + bytes <= share
        && ofAccount + bytes <= account.holder().partOf(share)
        && (!BACKLOG_HOLDERS.contains(account.holder())
            || ofBacklogs(account.realm()) + bytes <= share / 100 * 75);
  }

  private long ofBacklogs(Uri realm) {
    long bytes = 0;
    for (MemoryHolder holder : BACKLOG_HOLDERS) {
      bytes += byAccount.getOrDefault(account(realm, holder), 0L);
    }
    return bytes;
  }

  private long longLivedSize() {
    return size / 4 * 3;
  }

  private long longLivedShare(Uri realm) {
    long ofOthers = usedLongLived;
    for (MemoryHolder holder : MemoryHolder.values()) {
      if (holder.isLongLived()) {
        ofOthers -= byAccount.getOrDefault(account(realm, holder), 0L);
      }
    }
    return (longLivedSize() - ofOthers) / 2;
  }

  /** Charges an account unconditionally. After a negative amount, call {@link #serveWaiters}. */
  synchronized void add(MemoryAccount account, long bytes) {
    if (bytes != 0) {
      used += bytes;
      pool.add(bytes);
      usedLongLived += account.holder().isLongLived() ? bytes : 0;
      byRealm.merge(account.realm(), bytes, MemoryBudget::sumUnlessZero);
      byAccount.merge(account, bytes, MemoryBudget::sumUnlessZero);
    }
  }

  private static @Nullable Long sumUnlessZero(long a, long b) {
    return a + b == 0 ? null : a + b;
  }

  synchronized CompletableFuture<Reservation> enqueue(
      MemoryAccount account, String user, long bytes) {
    if (!waiters.containsKey(account) && hasRoom(account, bytes)) {
      add(account, bytes);
      return CompletableFuture.completedFuture(new Reservation(account, bytes));
    }
    UserTurns<Waiter> queue = waiters.computeIfAbsent(account, _ -> new UserTurns<>(it -> it.user));
    if (queue.size() >= WAITERS_MAX && queue.hasItemOf(user)) {
      countRefusal(account);
      return CompletableFuture.failedFuture(full(account));
    }
    Waiter waiter = new Waiter(account, user, bytes);
    queue.add(waiter);
    var _ =
        waiter.granted.exceptionally(
            _ -> {
              dequeue(waiter);
              serveWaiters();
              return null;
            });
    return waiter.granted;
  }

  private synchronized void dequeue(Waiter waiter) {
    UserTurns<Waiter> queue = waiters.get(waiter.account);
    if (queue != null && queue.remove(waiter) && queue.isEmpty()) {
      waiters.remove(waiter.account);
    }
  }

  /**
   * Grants the waiting reservations that fit. Callbacks run outside the lock and on one thread at a
   * time, so a callback that releases memory does not recurse.
   */
  void serveWaiters() {
    synchronized (this) {
      if (isServing || waiters.isEmpty()) {
        return;
      }
      isServing = true;
    }
    for (Waiter next = admitNext(); next != null; next = admitNext()) {
      Reservation reservation = new Reservation(next.account, next.bytes);
      if (!next.granted.complete(reservation)) {
        reservation.close();
      }
    }
  }

  /** Charges and returns the first waiter that fits. Accounts take turns, and so do their users. */
  private synchronized @Nullable Waiter admitNext() {
    for (UserTurns<Waiter> queue : waiters.values()) {
      Waiter first = queue.getFirst();
      if (hasRoom(first.account, first.bytes)) {
        add(first.account, first.bytes);
        queue.removeFirst();
        waiters.remove(first.account);
        if (!queue.isEmpty()) {
          waiters.putLast(first.account, queue);
        }
        return first;
      }
    }
    isServing = false;
    return null;
  }

  private synchronized void countRefusal(MemoryAccount account) {
    refusals.merge(account.holder(), 1L, Long::sum);
  }

  /** Returns the refusal for memory that is in use. */
  MemoryRefusal full(MemoryAccount account) {
    return new MemoryRefusal(
        "the realm's share of the memory budget for "
            + account.holder().label()
            + " is used up; retry later, or raise limits.memory-budget",
        true);
  }

  /** Counts and returns the refusal for an item that can never fit. */
  MemoryRefusal tooLarge(MemoryAccount account, long bytes) {
    countRefusal(account);
    long limit = itemLimit(account.holder());
    return new MemoryRefusal(
        "the data needs at least "
            + bytes
            + " bytes of memory, but one item is limited to "
            + limit
            + " bytes by "
            + (limit == itemSize ? "limits.values-per-request" : "limits.memory-budget"),
        false);
  }
}
