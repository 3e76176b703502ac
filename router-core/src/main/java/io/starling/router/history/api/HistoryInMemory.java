package io.starling.router.history.api;

import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A history in memory, bounded by count, size and age. New events evict the oldest. Expired events
 * are hidden from reads, and removed when others are added.
 *
 * <p>The events are charged to the memory budget. If the budget refuses, the history stops growing
 * as if it had reached its size.
 *
 * <p>Threads: safe for all; reading takes no lock.
 */
public final class HistoryInMemory implements EventHistory {

  /** An event's overhead in the two maps. */
  private static final int BYTES_OF_PLACE = 160;

  /** Maximum number of expired events that one addition removes, to keep it fast. */
  private static final int OVER_AT_ONCE = 100;

  /** Maximum spare reservation, which lets most events avoid the budget's lock. */
  private static final long SPARE_MAX = 64 << 10;

  private record Kept(Entry entry, long bytes, long nanos) {}

  private final Stamps stamps;
  private final Reservation memory;
  private final Object writing = new Object();
  private volatile ConcurrentSkipListMap<Long, Kept> byPosition = new ConcurrentSkipListMap<>();
  private volatile ConcurrentMap<Long, Kept> byPublication = new ConcurrentHashMap<>();
  private volatile HistorySettings bounds;
  private volatile long position;
  private volatile int size;
  private volatile long bytes;

  /**
   * Creates an empty history.
   *
   * @param stamps the realm's stamp source
   * @param account is charged with the events until {@link #release}
   */
  public HistoryInMemory(HistorySettings bounds, Stamps stamps, MemoryAccount account) {
    this.bounds = bounds;
    this.stamps = stamps;
    this.memory = account.open();
  }

  /** Creates a history that only its own bounds limit, for a router without event storage. */
  public HistoryInMemory(HistorySettings bounds, Stamps stamps) {
    this(bounds, stamps, MemoryAccount.unlimited(MemoryHolder.HISTORIES));
  }

  @Override
  public void setBounds(HistorySettings bounds) {
    this.bounds = bounds;
  }

  @Override
  public Added add(KeptEvent event, long unixMillis, long now) {
    long room = event.bytes() + BYTES_OF_PLACE;
    synchronized (writing) {
      HistorySettings most = bounds; // Read once; it can change concurrently.
      int overTime = forgetOver(now);
      if (room > most.bytes()) {
        return new Added(false, 0, 0, overTime);
      }
      int overNumber = 0;
      while (most.events() > 0 && size >= most.events()) {
        forgetFirst();
        overNumber++;
      }
      long limit = Math.min(most.bytes(), reserve(Math.min(bytes + room, most.bytes())));
      if (room > limit) {
        return new Added(false, overNumber, 0, overTime);
      }
      int overBytes = 0;
      while (bytes + room > limit) {
        forgetFirst();
        overBytes++;
      }
      Kept kept = new Kept(new Entry(stamps.next(unixMillis), unixMillis, event), room, now);
      byPublication.put(event.id(), kept);
      byPosition.put(kept.entry.position(), kept);
      account(1, room);
      // Written last, so that a reader that sees the position also finds the event.
      position = kept.entry.position();
      return new Added(true, overNumber, overBytes, overTime);
    }
  }

  /** Adjusts the reservation to the needed bytes, and returns the bytes that it has. */
  private long reserve(long needed) {
    long spare = Math.min(needed / 8, SPARE_MAX);
    if (needed > memory.bytes() || needed + 2 * spare < memory.bytes()) {
      memory.tryResize(needed + spare);
    }
    return memory.bytes();
  }

  private int forgetOver(long now) {
    int forgotten = 0;
    Map.Entry<Long, Kept> first = byPosition.firstEntry();
    while (first != null && isOver(first.getValue(), now) && forgotten < OVER_AT_ONCE) {
      forgetFirst();
      forgotten++;
      first = byPosition.firstEntry();
    }
    return forgotten;
  }

  private boolean isOver(Kept kept, long now) {
    long time = bounds.ageMax().toNanos();
    return time > 0 && now - kept.nanos >= time;
  }

  private void forgetFirst() {
    Map.Entry<Long, Kept> first = byPosition.pollFirstEntry();
    if (first == null) {
      throw new IllegalStateException(
          "the history has no event to evict: " + size + " events, " + bytes);
    }
    Kept kept = first.getValue();
    byPublication.remove(kept.entry.event().id(), kept);
    account(-1, -kept.bytes);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Written under the lock only.
  private void account(int number, long size) {
    this.size += number;
    bytes += size;
  }

  /** Replaces the maps, because emptying them would block publishers. */
  @Override
  public int clear() {
    synchronized (writing) {
      int cleared = size;
      byPosition = new ConcurrentSkipListMap<>();
      byPublication = new ConcurrentHashMap<>();
      account(-cleared, -bytes);
      memory.resize(0);
      return cleared;
    }
  }

  /** Removes some events, and returns their number. Publishers wait only for each removal. */
  public int erase(Predicate<Entry> which) {
    int erased = 0;
    for (Kept kept : byPosition.values()) {
      if (which.test(kept.entry)) {
        synchronized (writing) {
          if (byPosition.remove(kept.entry.position()) != null) {
            byPublication.remove(kept.entry.event().id());
            account(-1, -kept.bytes);
            erased++;
          }
        }
      }
    }
    return erased;
  }

  @Override
  public void release() {
    memory.close();
    clear();
  }

  @Override
  public @Nullable Entry find(long publication, long now) {
    Kept kept = byPublication.get(publication);
    return kept == null || isOver(kept, now) ? null : kept.entry;
  }

  @Override
  public List<Entry> after(long position, int wanted, long now) {
    return read(byPosition.tailMap(position, false), wanted, now);
  }

  @Override
  public List<Entry> before(long position, int wanted, long now) {
    return read(byPosition.headMap(position, false).descendingMap(), wanted, now);
  }

  private List<Entry> read(NavigableMap<Long, Kept> part, int wanted, long now) {
    List<Entry> entries = new ArrayList<>();
    for (Kept kept : part.values()) {
      if (entries.size() == wanted) {
        break;
      }
      if (!isOver(kept, now)) {
        entries.add(kept.entry);
      }
    }
    return entries;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public List<Long> times(long now) {
    List<Entry> oldest = after(0, 1, now);
    List<Entry> latest = before(Long.MAX_VALUE, 1, now);
    return oldest.isEmpty() || latest.isEmpty()
        ? List.of()
        : List.of(oldest.getFirst().unixMillis(), latest.getFirst().unixMillis());
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public long bytes() {
    return bytes;
  }
}
