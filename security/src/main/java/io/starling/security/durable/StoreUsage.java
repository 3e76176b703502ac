package io.starling.security.durable;

import io.starling.router.heap.NodeMemory;
import io.starling.store.Commit;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Listener;
import io.starling.store.Store;
import io.starling.store.View;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how much memory each realm's entries take, whichever node wrote them.
 *
 * <p>Threads: safe for all; never waits for the store.
 */
final class StoreUsage implements Listener {

  /**
   * Estimated memory.
   *
   * @param bytes of all entries and tombstones
   * @param expiring the part in entries that expire, such as tickets
   * @param tombstones the part in tombstones; too high until {@link #recountTombstones} runs
   */
  record Size(long bytes, long expiring, long tombstones) {

    static final Size ZERO = new Size(0, 0, 0);

    static Size of(long bytes, boolean expires) {
      return new Size(bytes, expires ? bytes : 0, 0);
    }

    static Size of(@Nullable Entry entry) {
      return of(EntrySize.of(entry), expires(entry));
    }

    static Size ofTombstones(long bytes) {
      return new Size(bytes, 0, bytes);
    }

    /** Returns the part that does not expire. */
    long lasting() {
      return bytes - expiring;
    }

    Size plus(Size other) {
      return new Size(
          bytes + other.bytes, expiring + other.expiring, tombstones + other.tombstones);
    }

    Size minus(Size other) {
      return plus(new Size(-other.bytes, -other.expiring, -other.tombstones));
    }
  }

  private final Store store;
  private final NodeMemory.Pool pool;
  private final Map<String, Size> realms = new HashMap<>();
  private Size total = Size.ZERO;

  /** Measures a store, and follows its changes. */
  static StoreUsage of(Store store, NodeMemory.Pool pool) {
    StoreUsage usage = new StoreUsage(store, pool);
    usage.start();
    pool.reportRealms(usage::bytesByRealm);
    return usage;
  }

  private StoreUsage(Store store, NodeMemory.Pool pool) {
    this.pool = pool;
    this.store = store;
  }

  static boolean expires(@Nullable Entry entry) {
    return entry != null && entry.cells().getFirst().expires() != 0;
  }

  private synchronized void start() {
    View view = store.listen(this);
    view.entries().forEach(entry -> add(entry.key().realm(), Size.of(entry)));
    view.tombstones().forEach(this::addTombstone);
  }

  @Override
  public synchronized void changed(Commit commit) {
    for (Commit.Change change : commit.changes()) {
      add(change.key().realm(), Size.of(change.after()).minus(Size.of(change.before())));
      if (change.after() == null) {
        addTombstone(change.key());
        dropIfDeleted(change.key().realm());
      }
    }
  }

  /** A realm without entries was deleted, which leaves no tombstones. */
  private void dropIfDeleted(String realm) {
    Size left = of(realm);
    if (left.bytes == left.tombstones) {
      add(realm, Size.ofTombstones(-left.tombstones));
    }
  }

  private void addTombstone(Key key) {
    add(key.realm(), Size.ofTombstones(EntrySize.ofTombstone(key)));
  }

  private synchronized Map<Uri, Long> bytesByRealm() {
    Map<Uri, Long> bytes = new HashMap<>();
    realms.forEach(
        (realm, size) -> {
          if (!realm.isEmpty() && size.bytes > size.tombstones) {
            bytes.put(Uri.of(realm), size.bytes - size.tombstones);
          }
        });
    return bytes;
  }

  private void add(String realm, Size change) {
    pool.add(change.bytes - change.tombstones); // The tombstones may be gone already.
    total = total.plus(change);
    Size sum = of(realm).plus(change);
    if (sum.equals(Size.ZERO)) {
      realms.remove(realm);
    } else {
      realms.put(realm, sum);
    }
  }

  /**
   * Counts the tombstones again. The store does not report when it drops one, so each deletion is
   * assumed to have left one until this method scans the store.
   */
  synchronized void recountTombstones() {
    if (total.tombstones > 0) {
      byRealm().forEach((realm, size) -> add(realm, Size.ofTombstones(-size.tombstones)));
      store.view().tombstones().forEach(this::addTombstone);
    }
  }

  synchronized Size of(String realm) {
    return realms.getOrDefault(realm, Size.ZERO);
  }

  synchronized Size total() {
    return total;
  }

  synchronized Map<String, Size> byRealm() {
    return new TreeMap<>(realms);
  }
}
