package io.starling.router.memory;

import io.starling.router.loop.Stamps;
import io.starling.router.port.EventLimits;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Retained events in memory, bounded by number and bytes. What has outlived its time makes room for
 * others; nothing else is forgotten for them, or one publisher could clear what the others have
 * retained.
 *
 * <p>In a cluster, what is cleared leaves a mark for a week. Otherwise a node that was away would
 * bring the event back. When there are too many marks, the oldest go. A mark that a {@linkplain
 * MemberAbsence missing member} may need is held until that member is back.
 *
 * <p>Events and marks are charged to the memory budget. If it refuses, the oldest marks give way to
 * events; without such marks, a new event is not retained.
 *
 * <p>Threads: safe for all; searches take no lock, except once to build the index.
 */
public final class RetainedInMemory implements RetainedEvents {

  /** What a part of the answer to another node has at most, but for its last event. */
  private static final int PART_BYTES = 256 << 10;

  private static final int PART_TOPICS = 5_000;

  /** Bounds the time for which writers wait when held marks are released. */
  private static final int RELEASED_AT_ONCE = 5_000;

  /** A pattern whose range has more topics than this uses the index. */
  private static final int RANGE_MAX = 64;

  /** Nodes admit stored writes concurrently, so together these can exceed the realm's limits. */
  private static final int OVERDRAFT = 2;

  /** How long a node without room for an event waits before it fetches the event again. */
  private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

  private final EventLimits limits;
  private final Stamps stamps;
  private final int incarnation;
  private final Object writing = new Object();

  private final ConcurrentSkipListMap<Uri, List<RetainedEntry>> topics =
      new ConcurrentSkipListMap<>();

  /** Null until a pattern needs it, so that other realms pay nothing for it. */
  private volatile @Nullable TopicIndex index;

  private final TreeSet<RetainedEntry> expiring = new TreeSet<>(RetainedEntry.BY_EXPIRY);
  private final Tombstones marks;
  private final MemberAbsence absence = new MemberAbsence();
  private final Digest digest = new Digest();
  private volatile Consumer<Uri> listener = topic -> {};
  private final List<RetainedView> views = new CopyOnWriteArrayList<>();
  private volatile long position;
  private volatile int size;
  private volatile long bytes;
  private long nominalBytes;
  private @Nullable Long refusedAt;
  private Reservation memory = MemoryAccount.unlimited(MemoryHolder.RETAINED_EVENTS).open();

  /**
   * Begins without events.
   *
   * @param stamps those of the realm
   * @param incarnation of the realm
   */
  public RetainedInMemory(EventLimits limits, Stamps stamps, int incarnation) {
    this.limits = limits;
    this.marks = new Tombstones(limits.retained(), stamps);
    this.stamps = stamps;
    this.incarnation = incarnation;
  }

  @Override
  public int incarnation() {
    return incarnation;
  }

  /** Says who is told each topic that changes from now on, at once and by any thread. */
  public void tell(Consumer<Uri> other) {
    listener = other;
  }

  /**
   * Charges the events to an account from now on. Those that were restored from disk are all kept,
   * even if they overdraw it.
   */
  public void chargeTo(MemoryAccount account) {
    synchronized (writing) {
      memory.close();
      memory = account.open();
      memory.resize(bytes + marks.bytes());
    }
  }

  /**
   * Holds the tombstones of the current values and of recent removals, until the cluster is
   * complete.
   */
  public void holdTombstones(RemoteRoutes cluster, long now) {
    synchronized (writing) {
      absence.begin(cluster, position, now);
      if (!absence.isOver(now)) {
        marks.recent(now).forEach(this::holdAsPrecaution);
        if (marks.lacksRecent(now)) {
          recordOverflow(now);
        }
      }
    }
  }

  /** Returns the memory to the budget, because the realm was deleted. */
  public void release() {
    synchronized (writing) {
      memory.close();
    }
  }

  @Override
  public long stamp(long unixMillis) {
    return stamps.nextIsolated(unixMillis);
  }

  // -------------------------------------------------------------------------------- changes

  @Override
  public long put(Change change, long now) {
    stamps.seen(change.stamp());
    synchronized (writing) {
      forgetOver(now);
      List<RetainedEntry> present = topics.getOrDefault(change.topic(), List.of());
      RetainedEntry entry = RetainedEntry.of(change, present, position + 1, now);
      List<RetainedEntry> next = RetainedEntry.with(entry, present, stamps.areShared());
      if (!next.contains(entry)) {
        if (entry.isHeld()) { // Its sender may know of a member that this node has never met.
          present.stream()
              .filter(it -> it.isTombstone() && !it.isHeld())
              .forEach(this::holdAsPrecaution);
        }
        settleMemory(now);
        return next.reversed().stream()
            .filter(it -> !it.isReset())
            .findFirst()
            .orElse(next.getLast())
            .position();
      }
      boolean fits = hasRoom(present, next, wasAdmitted(change) ? OVERDRAFT : 1);
      if (fits) {
        change(entry.topic(), present, next);
        if (entry.isHeld() && absence.hasBegun() && !absence.affects(present)) {
          marks.markAsPrecaution(entry);
        }
      } else {
        refusedAt = now;
        if (next.getFirst().equals(entry)) {
          boolean leavesMark = stamps.areShared() || entry.revision() > 0;
          List<RetainedEntry> rest = new ArrayList<>(next);
          rest.removeIf(it -> !it.isReset());
          if (leavesMark) {
            rest.addFirst(entry.placeholder(now + RETRY_NANOS));
          }
          change(entry.topic(), present, List.copyOf(rest));
        }
      }
      // Last: who reads the position finds the event.
      position = entry.position();
      settleMemory(now);
      listener.accept(change.topic());
      return fits ? entry.position() : 0;
    }
  }

  private static boolean wasAdmitted(Change change) {
    KeptEvent event = change.event();
    return event != null && event.attributes().containsKey(RetainedState.STORED);
  }

  /** Returns whether the realm's limits and the memory budget have room for a change. */
  public boolean admits(Change change, long now) {
    synchronized (writing) {
      forgetOver(now);
      List<RetainedEntry> present = topics.getOrDefault(change.topic(), List.of());
      RetainedEntry entry = RetainedEntry.of(change, present, 0, now);
      return hasRoom(present, RetainedEntry.with(entry, present, false), 1);
    }
  }

  private boolean hasRoom(List<RetainedEntry> present, List<RetainedEntry> next, long factor) {
    long needed = bytes - bytes(present) + bytes(next);
    long growth = nominalBytes(next) - nominalBytes(present);
    return size - events(present) + events(next) <= Math.max(size, factor * limits.retained())
        && (growth <= 0 || Math.ceilDiv(nominalBytes + growth, factor) <= limits.retainedBytes())
        && (needed <= memory.bytes() || memory.tryResize(needed));
  }

  private static int events(List<RetainedEntry> entries) {
    return (int) entries.stream().filter(entry -> !entry.isMark()).count();
  }

  private static long nominalBytes(List<RetainedEntry> entries) {
    return entries.stream().mapToLong(RetainedEntry::nominalBytes).sum();
  }

  private static long bytes(List<RetainedEntry> entries) {
    return entries.stream().mapToLong(RetainedEntry::bytes).sum();
  }

  /** Returns whether an event has recently found no room, so that other nodes may have more. */
  public boolean lacksEvents(long now) {
    synchronized (writing) {
      return refusedAt != null && now - refusedAt < 2 * RETRY_NANOS;
    }
  }

  /** Reserves what is in use now, and forgets the oldest marks if there is no room for them. */
  private void settleMemory(long now) {
    boolean hasEvictedHeld = evictMarks(Long.MAX_VALUE, now);
    long used = bytes + marks.bytes();
    if (used != memory.bytes() && !memory.tryResize(used)) {
      hasEvictedHeld |= evictMarks(memory.bytes() - bytes, now);
    }
    if (hasEvictedHeld) {
      recordOverflow(now);
    }
  }

  private void recordOverflow(long now) {
    if (!absence.isOver(now) && !hasOverflowed()) {
      put(Tombstones.OVERFLOW, now);
    }
  }

  @Override
  public boolean lacksTombstones(long now) {
    if (hasOverflowed()) {
      expire(now);
    }
    return hasOverflowed();
  }

  private boolean hasOverflowed() {
    return topics.getOrDefault(Tombstones.OVERFLOW.topic(), List.of()).stream()
        .anyMatch(RetainedEntry::isHeld);
  }

  /** Returns whether a held tombstone had to give way. */
  private boolean evictMarks(long bytesMax, long now) {
    boolean hasEvictedHeld = false;
    for (var mark = marks.excess(bytesMax, now); mark != null; mark = marks.excess(bytesMax, now)) {
      if (mark.isHeld()) {
        setHeld(mark, false);
        hasEvictedHeld = true;
      } else {
        marks.noteEviction(mark, now);
        forget(mark);
      }
    }
    return hasEvictedHeld;
  }

  private void holdAsPrecaution(RetainedEntry mark) {
    setHeld(mark, true);
    marks.markAsPrecaution(mark.withMissed(true));
  }

  private void setHeld(RetainedEntry mark, boolean isHeld) {
    List<RetainedEntry> present = topics.getOrDefault(mark.topic(), List.of());
    replace(
        mark.topic(),
        present,
        present.stream().map(it -> it.equals(mark) ? it.withMissed(isHeld) : it).toList());
    listener.accept(mark.topic());
  }

  private void forget(RetainedEntry forgotten) {
    List<RetainedEntry> present = topics.getOrDefault(forgotten.topic(), List.of());
    change(
        forgotten.topic(),
        present,
        present.stream()
            .map(entry -> entry.equals(forgotten) ? entry.successor() : entry)
            .filter(Objects::nonNull)
            .toList());
  }

  /** Like {@link #replace}, but holds the tombstones that a missing member may need. */
  private void change(Uri topic, List<RetainedEntry> present, List<RetainedEntry> next) {
    replace(topic, present, absence.affects(present) ? RetainedEntry.missed(present, next) : next);
  }

  private void replace(Uri topic, List<RetainedEntry> present, List<RetainedEntry> next) {
    for (RetainedView view : views) {
      view.changing(topic, present);
    }
    for (RetainedEntry entry : present) {
      if (!next.contains(entry)) {
        account(entry, -1);
        expiring.remove(entry);
      }
    }
    for (RetainedEntry entry : next) {
      if (!present.contains(entry)) {
        account(entry, 1);
        if (entry.expires()) {
          expiring.add(entry);
        }
      }
    }
    TopicIndex built = index;
    if (next.isEmpty()) {
      topics.remove(topic);
      if (built != null) {
        built.remove(topic);
      }
    } else if (topics.put(topic, next) == null && built != null) {
      built.add(topic);
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Written under the lock only.
  private void account(RetainedEntry entry, int number) {
    digest.toggle(entry);
    if (entry.isMark()) {
      marks.account(entry, number);
    } else {
      size += number;
      bytes += number * entry.bytes();
      nominalBytes += number * entry.nominalBytes();
    }
  }

  private void forgetOver(long now) {
    if (absence.isOver(now)) {
      marks.held(RELEASED_AT_ONCE).forEach(mark -> setHeld(mark, false));
    }
    while (!expiring.isEmpty() && expiring.first().isOver(now)) {
      forget(expiring.first());
    }
  }

  @Override
  public int clear(MatchPolicy match, Uri uri, long stamp, long now) {
    stamps.seen(stamp);
    synchronized (writing) {
      int cleared = 0;
      for (List<RetainedEntry> present : matching(match, uri)) {
        cleared += clear(present, stamp, now) ? 1 : 0;
      }
      settleMemory(now);
      return cleared;
    }
  }

  private boolean clear(List<RetainedEntry> present, long stamp, long now) {
    List<RetainedEntry> next =
        present.stream().filter(entry -> entry.stamp() > stamp || entry.isReset()).toList();
    if (events(next) == events(present)) {
      return false;
    }
    Uri topic = present.getFirst().topic();
    long revision =
        present.stream().filter(it -> it.stamp() <= stamp).findFirst().orElseThrow().revision();
    if (stamps.areShared() || revision > 0) {
      Change change = Change.removal(topic, stamp, revision);
      RetainedEntry mark = RetainedEntry.of(change, present, position + 1, now);
      next = RetainedEntry.with(mark, next, stamps.areShared());
      position = mark.position();
    }
    change(topic, present, next);
    listener.accept(topic);
    return true;
  }

  /** Puts a {@link Change#RESET} tombstone on each matching topic that has a revision. */
  public void resetRevisions(MatchPolicy match, Uri uri, long stamp, long now) {
    for (List<RetainedEntry> present : matching(match, uri)) {
      if (present.getFirst().revision() > 0) {
        put(Change.removal(present.getFirst().topic(), stamp, Change.RESET), now);
      }
    }
  }

  // ------------------------------------------------------------------------------- searches

  @Override
  public long position() {
    return position;
  }

  @Override
  public List<KeptEvent> find(
      MatchPolicy match, Uri uri, long upTo, Predicate<KeptEvent> fits, long now) {
    List<RetainedEntry> found = new ArrayList<>();
    for (List<RetainedEntry> entries : matching(match, uri)) {
      for (RetainedEntry entry : entries) {
        KeptEvent event = entry.event();
        if (event != null && entry.position() <= upTo && !entry.isOver(now) && fits.test(event)) {
          found.add(entry);
          break;
        }
      }
    }
    found.sort(Comparator.comparingLong(RetainedEntry::stamp));
    // Unpacking all events at once would take almost as much memory as the realm holds.
    return new AbstractList<>() {
      @Override
      public KeptEvent get(int index) {
        return Objects.requireNonNull(found.get(index).event());
      }

      @Override
      public int size() {
        return found.size();
      }
    };
  }

  private List<List<RetainedEntry>> matching(MatchPolicy match, Uri uri) {
    if (match == MatchPolicy.EXACT) {
      List<RetainedEntry> entries = topics.get(uri);
      return entries == null ? List.of() : List.of(entries);
    }
    Uri beginning = TopicMatch.beginning(match, uri);
    List<List<RetainedEntry>> matching = new ArrayList<>();
    NavigableMap<Uri, List<RetainedEntry>> range = topics.tailMap(beginning, true);
    long visited = 0;
    for (var topic : range.entrySet()) {
      if (!topic.getKey().text().startsWith(beginning.text())) {
        break;
      }
      if (++visited == RANGE_MAX && match != MatchPolicy.PREFIX) {
        Set<Uri> candidates = index().candidates(match, uri);
        if (candidates != null) {
          return candidates.stream()
              .filter(candidate -> TopicMatch.matches(match, uri, candidate))
              .map(topics::get)
              .filter(Objects::nonNull)
              .toList();
        }
      }
      if (TopicMatch.matches(match, uri, topic.getKey())) {
        matching.add(topic.getValue());
      }
    }
    return matching;
  }

  private TopicIndex index() {
    TopicIndex built = index;
    if (built != null) {
      return built;
    }
    synchronized (writing) {
      built = index;
      if (built == null) {
        built = new TopicIndex();
        topics.keySet().forEach(built::add);
        index = built;
      }
      return built;
    }
  }

  /** Opens a view. Its listener is called on any thread, while all writers wait. */
  public RetainedView view(RetainedView.Listener onChange) {
    RetainedView view = new RetainedView(writing, topics, onChange);
    views.add(view);
    return view;
  }

  /** Returns whether a view follows a topic. */
  public boolean isWatched(Uri topic) {
    return views.stream().anyMatch(view -> view.listener.follows(topic));
  }

  /** Removes the expired events. */
  public void expire(long now) {
    synchronized (writing) {
      forgetOver(now);
      settleMemory(now);
    }
  }

  @Override
  public long[] digest(long now) {
    synchronized (writing) {
      expire(now);
      return digest.copy();
    }
  }

  @Override
  public Part missing(long[] other, @Nullable Uri after, long now) {
    List<Change> changes = new ArrayList<>();
    int seen = 0;
    long bytesSeen = 0;
    for (var topic : (after == null ? topics : topics.tailMap(after, false)).entrySet()) {
      for (RetainedEntry entry : topic.getValue()) {
        if (entry.isKnownAt(now) && digest.isSuspect(entry, other)) {
          changes.add(entry.toChange(now));
          bytesSeen += entry.bytes();
        }
      }
      if (++seen == PART_TOPICS || bytesSeen >= PART_BYTES) {
        return new Part(changes, topic.getKey());
      }
    }
    return new Part(changes, null);
  }

  @Override
  public List<Change> changes(Uri topic, long now) {
    return topics.getOrDefault(topic, List.of()).stream()
        .filter(entry -> entry.isKnownAt(now))
        .map(entry -> entry.toChange(now))
        .toList();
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
