package io.starling.router.heap;

import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The root of a node's memory accounts. Its children are pools, which divide their memory among
 * realms and sessions.
 *
 * <p>The pools' sizes add up to more than the heap, because few nodes need all of them at once. So
 * a pool shrinks while the others are full, to keep the total at two thirds of the heap. It never
 * shrinks below a quarter of its size. If an operator enlarges a pool, the total grows with it.
 *
 * <p>Threads: safe for all.
 */
public final class NodeMemory {

  /** A pool without a limit counts as this size, so that sums do not overflow. */
  private static final long SIZE_MAX = 1L << 50;

  private static final int GUARANTEED_PART = 32;

  /** One kind of memory with a limit of its own. Its owner enforces the {@link #limit}. */
  public final class Pool {
    private final String name;
    private final long size;
    private final boolean isInTotal;
    private final AtomicLong used = new AtomicLong();

    private volatile Supplier<Map<Uri, Long>> byRealm = Map::of;

    private Pool(String name, long size) {
      this(name, size, true);
    }

    private Pool(String name, long size, boolean isInTotal) {
      this.name = name;
      this.size = size;
      this.isInTotal = isInTotal;
    }

    /** Returns the configured size, in bytes. */
    public long size() {
      return size;
    }

    /** Returns how much of its size the pool can use now, given what the other pools use. */
    public long limit() {
      return limitWithout(0);
    }

    /** Returns the {@link #limit} as if the other pools used this many more bytes. */
    public long limitWithout(long bytes) {
      long ofOthers = total.get() - (isInTotal ? used.get() : 0);
      return Math.clamp(capacity - bytes - ofOthers, size / 4, size);
    }

    /** Returns the charged bytes. */
    public long used() {
      return used.get();
    }

    /**
     * Returns whether a realm's bytes are within three quarters of what the other realms leave. A
     * small realm always is.
     *
     * @param own the realm's part of the charged bytes
     */
    public boolean isWithinShare(long own) {
      return own <= size / GUARANTEED_PART || own <= (limit() - used.get() + own) / 4 * 3;
    }

    /** Sets the source of the bytes that each realm holds in this pool outside its sessions. */
    public void reportRealms(Supplier<Map<Uri, Long>> source) {
      byRealm = source;
    }

    /** Records charged bytes, or released ones if the number is negative. */
    public void add(long bytes) {
      used.addAndGet(bytes);
      if (isInTotal) {
        total.addAndGet(bytes);
      }
    }
  }

  private final long heap;
  private final Pool logins;
  private final Pool documents;
  private final List<Pool> pools = new CopyOnWriteArrayList<>();
  private final AtomicLong total = new AtomicLong();
  private long sizes;
  private volatile long capacity;
  private volatile boolean isShort;

  /** Creates the accounts for a heap of this many bytes. */
  public NodeMemory(long heap) {
    this.heap = heap;
    this.logins = new Pool("logins", heap / 16);
    this.documents = new Pool("documents", heap / 2);
    pools.addAll(List.of(logins, documents));
    this.capacity = heap / 3 * 2;
  }

  /** Returns a pool that no other pool can shrink, for tools and tests. */
  public static Pool separatePool(long size) {
    return new NodeMemory(0).addPool("", size);
  }

  /** Adds a pool. Its name appears in the node's status. */
  public synchronized Pool addPool(String name, long size) {
    Pool pool = new Pool(name, size);
    pools.add(pool);
    sizes += Math.min(size, SIZE_MAX);
    capacity = Math.max(Math.max(capacity, size), Math.max(heap, sizes) / 3 * 2);
    return pool;
  }

  /** Returns the size of the heap, in bytes. */
  public long heap() {
    return heap;
  }

  /** Returns whether the heap is so full that the node refuses new sessions. */
  public boolean isShort() {
    return isShort;
  }

  public void setShort(boolean isLowOnMemory) {
    isShort = isLowOnMemory;
  }

  /** Adds a pool that, unlike one from {@link #addPool}, never enlarges the total. */
  public Pool addPoolWithinTotal(String name, long size) {
    Pool pool = new Pool(name, size);
    pools.add(pool);
    return pool;
  }

  /** Adds a pool whose use does not shrink the others. */
  public Pool addPoolOutsideTotal(String name, long size) {
    Pool pool = new Pool(name, size, false);
    pools.add(pool);
    return pool;
  }

  /** Returns the pool of all clients that have not logged in. */
  public Pool logins() {
    return logins;
  }

  /** Returns the pool for the runtime forms of stored documents. */
  public Pool documents() {
    return documents;
  }

  /** Passes on the bytes that each realm holds outside its sessions, once for each pool. */
  public void forEachRealm(BiConsumer<Uri, Long> action) {
    pools.forEach(pool -> pool.byRealm.get().forEach(action));
  }

  /** Returns the charged bytes, by pool. */
  public Map<String, Long> usage() {
    Map<String, Long> usage = new TreeMap<>();
    pools.forEach(pool -> usage.merge(pool.name, pool.used.get(), Long::sum));
    return usage;
  }
}
