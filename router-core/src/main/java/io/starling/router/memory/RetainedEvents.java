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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The retained events of a realm: the latest one of each topic (WAMP, "Event Retention").
 *
 * <p>An event with black or white lists hides older events only from its own receivers. A topic
 * therefore keeps its latest unrestricted event, plus a few newer restricted ones.
 *
 * <p>Every node has all retained events. Revisions and then {@linkplain
 * io.starling.router.loop.Stamps stamps} decide which is the latest, so nodes converge whatever the
 * order of arrival.
 *
 * <p>Events get local positions 1, 2, 3, ... in the order of {@link #put}, so a reader knows which
 * live events it has already seen. Times are nanoseconds from an arbitrary origin.
 *
 * <p>The events are in memory, bounded by number and bytes. Only expired events make room for new
 * ones. Otherwise one publisher could evict what others have retained.
 *
 * <p>In a cluster, a removal leaves a tombstone ("mark") for a week, so that an offline node cannot
 * bring the event back. Beyond the limit, the oldest marks are evicted. A mark that a {@linkplain
 * MemberAbsence missing member} may need is held until that member returns.
 *
 * <p>Events and marks are charged to the memory budget. If it is full, the oldest marks are evicted
 * for new events. Without such marks, a new event is not retained.
 *
 * <p>Threads: safe for all; searches take no lock, except once to build the index.
 */
public final class RetainedEvents {

  /**
   * A write or removal of a topic's value.
   *
   * @param stamp orders changes across all nodes
   * @param event the retained event, or null to remove the events up to the stamp
   * @param nanos its time to live; 0 for unlimited
   * @param revision the writer's, which takes precedence over the stamp; 0 for none
   */
  public record Change(
      Uri topic, long stamp, @Nullable KeptEvent event, long nanos, long revision) {

    /** The revision of a tombstone that hides everything up to its stamp, whatever the revision. */
    public static final long RESET = -1;

    /** Creates a change with the revision of its event. */
    public Change(Uri topic, long stamp, @Nullable KeptEvent event, long nanos) {
      this(
          topic,
          stamp,
          event,
          nanos,
          event != null && event.attributes().get(RetainedState.REVISION) instanceof Long given
              ? given
              : 0);
    }

    /** Returns the lifetime in milliseconds, rounded up; 0 if it is unlimited. */
    public long millis() {
      return nanos == 0 ? 0 : 1 + TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    /** Returns a tombstone with the usual lifetime. */
    public static Change removal(Uri topic, long stamp, long revision) {
      return new Change(topic, stamp, null, RetainedEntry.MARK_NANOS, revision);
    }
  }

  /**
   * One page of the changes that another node lacks.
   *
   * @param next the topic after which the next page begins, or null on the last page
   */
  public record Part(List<Change> changes, @Nullable Uri next) {}

  /** Bounds the time for which writers wait when held marks are released. */
  private static final int RELEASED_AT_ONCE = 5_000;

  /** Nodes admit stored writes concurrently, so together these can exceed the realm's limits. */
  private static final int OVERDRAFT = 2;

  /** How long a node without room for an event waits before it fetches the event again. */
  private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

  private final EventLimits limits;
  private final Stamps stamps;
  private final int incarnation;
  private final Object writing = new Object();

  private final RetainedTopics topics = new RetainedTopics(writing);
  private final TreeSet<RetainedEntry> expiring = new TreeSet<>(RetainedEntry.BY_EXPIRY);
  private final Tombstones marks;
  private final MemberAbsence absence = new MemberAbsence();
  private final Digest digest = new Digest();
  private volatile Consumer<Uri> listener = topic -> {};
  private volatile long position;
  private volatile int size;
  private volatile long bytes;
  private long nominalBytes;
  private @Nullable Long refusedAt;
  private Reservation memory = MemoryAccount.unlimited(MemoryHolder.RETAINED_EVENTS).open();

  /**
   * Creates an empty store.
   *
   * @param stamps the realm's stamp source
   * @param incarnation the realm's incarnation
   */
  public RetainedEvents(EventLimits limits, Stamps stamps, int incarnation) {
    this.limits = limits;
    this.marks = new Tombstones(limits.retained(), stamps);
    this.stamps = stamps;
    this.incarnation = incarnation;
  }

  /** Returns the {@linkplain RetainedStorage#incarnation incarnation} of the events' realm. */
  public int incarnation() {
    return incarnation;
  }

  /** Sets the listener that gets each changed topic, synchronously on the writer's thread. */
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

  /** Returns a stamp for a new event or removal. */
  public long stamp(long unixMillis) {
    return stamps.nextIsolated(unixMillis);
  }

  // -------------------------------------------------------------------------------- changes

  /**
   * Applies a change, unless its topic has a newer one. An event without room is not stored, and
   * the topic's previous value is removed because it is outdated.
   *
   * @return the position of the event, or of the newer one that supersedes it; 0 if there is no
   *     room
   */
  public long put(Change change, long now) {
    stamps.seen(change.stamp());
    synchronized (writing) {
      forgetOver(now);
      List<RetainedEntry> present = topics.get(change.topic());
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
      // Written last, so that a reader that sees the position also finds the event.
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
      KeptEvent event = change.event();
      if (event != null && fitsWithoutReplacing(event)) {
        return true;
      }
      forgetOver(now);
      List<RetainedEntry> present = topics.get(change.topic());
      RetainedEntry entry = RetainedEntry.of(change, present, 0, now);
      return hasRoom(present, RetainedEntry.with(entry, present, false), 1);
    }
  }

  /** The fast path, which needs no topic lookup. */
  private boolean fitsWithoutReplacing(KeptEvent event) {
    long most = RetainedEntry.bytesMax(event);
    return memory.canGrow(most) && canGrow(1, event.nominalBytes(), most, 1);
  }

  /** Returns whether a change would exceed its topic's limit of events with receiver lists. */
  public boolean isCrowded(Change change, long now) {
    synchronized (writing) {
      forgetOver(now);
      List<RetainedEntry> present = topics.get(change.topic());
      RetainedEntry entry = RetainedEntry.of(change, present, 0, now);
      return RetainedEntry.addressed(RetainedEntry.with(entry, present, false))
          > Math.max(AddressedEvents.MAX, RetainedEntry.addressed(present));
    }
  }

  private boolean hasRoom(List<RetainedEntry> present, List<RetainedEntry> next, long factor) {
    return canGrow(
        events(next) - events(present),
        nominalBytes(next) - nominalBytes(present),
        bytes(next) - bytes(present),
        factor);
  }

  private boolean canGrow(int moreEvents, long moreNominal, long moreBytes, long factor) {
    long needed = bytes + moreBytes;
    return size + moreEvents <= Math.max(size, factor * limits.retained())
        && (moreNominal <= 0
            || Math.ceilDiv(nominalBytes + moreNominal, factor) <= limits.retainedBytes())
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

  /** Reserves the memory in use, and evicts the oldest marks if they do not fit. */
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

  /**
   * Returns whether a node has evicted a tombstone that a missing member may need. This ends when
   * all members have been back for some minutes.
   */
  public boolean lacksTombstones(long now) {
    if (hasOverflowed()) {
      expire(now);
    }
    return hasOverflowed();
  }

  private boolean hasOverflowed() {
    return topics.get(Tombstones.OVERFLOW.topic()).stream().anyMatch(RetainedEntry::isHeld);
  }

  /** Returns whether a held tombstone was evicted. */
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
    List<RetainedEntry> present = topics.get(mark.topic());
    replace(
        mark.topic(),
        present,
        present.stream().map(it -> it.equals(mark) ? it.withMissed(isHeld) : it).toList());
    listener.accept(mark.topic());
  }

  private void forget(RetainedEntry forgotten) {
    List<RetainedEntry> present = topics.get(forgotten.topic());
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
    topics.replace(topic, present, next);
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

  /**
   * Removes the events of matching topics, except those newer than the removal.
   *
   * @param stamp the removal's stamp
   * @return the number of topics cleared
   */
  public int clear(MatchPolicy match, Uri uri, long stamp, long now) {
    stamps.seen(stamp);
    synchronized (writing) {
      int cleared = 0;
      for (List<RetainedEntry> present : topics.matching(match, uri)) {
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
    for (List<RetainedEntry> present : topics.matching(match, uri)) {
      if (present.getFirst().revision() > 0) {
        put(Change.removal(present.getFirst().topic(), stamp, Change.RESET), now);
      }
    }
  }

  // ------------------------------------------------------------------------------- searches

  /** Returns the position of the latest event that {@link #find} finds. */
  public long position() {
    return position;
  }

  /**
   * Returns each topic's latest event that passes the filter, sorted by stamp.
   *
   * @param match the match policy
   * @param uri the topic or pattern
   * @param upTo the last position to include
   */
  public List<KeptEvent> find(
      MatchPolicy match, Uri uri, long upTo, Predicate<KeptEvent> fits, long now) {
    return topics.find(match, uri, upTo, fits, now);
  }

  /** Opens a view. Its listener is called on any thread, while all writers wait. */
  public RetainedView view(RetainedView.Listener onChange) {
    return topics.view(onChange);
  }

  /** Returns whether a view follows a topic. */
  public boolean isWatched(Uri topic) {
    return topics.isWatched(topic);
  }

  /** Removes the expired events. */
  public void expire(long now) {
    synchronized (writing) {
      forgetOver(now);
      settleMemory(now);
    }
  }

  /** Returns a bucketed hash of all entries. A bucket is equal on two nodes if its entries are. */
  public long[] digest(long now) {
    synchronized (writing) {
      expire(now);
      return digest.copy();
    }
  }

  /**
   * Returns one page of the entries that another node may lack or have in another version.
   *
   * @param other the other node's digest, or empty if it has nothing
   * @param after the topic after which to begin, or null
   */
  public Part missing(long[] other, @Nullable Uri after, long now) {
    return topics.part(after, entry -> digest.isSuspect(entry, other), now);
  }

  /** Returns a topic's unexpired changes, newest first. */
  public List<Change> changes(Uri topic, long now) {
    return topics.get(topic).stream()
        .filter(entry -> entry.isKnownAt(now))
        .map(entry -> entry.toChange(now))
        .toList();
  }

  /** Returns the revision of a topic's latest change; 0 if it has none. */
  public long revision(Uri topic, long now) {
    for (RetainedEntry entry : topics.get(topic)) {
      if (entry.isKnownAt(now)) {
        return Math.max(0, entry.revision());
      }
    }
    return 0;
  }

  /** Returns the number of events kept. */
  public int size() {
    return size;
  }

  /** Returns the events' approximate heap size in bytes. */
  public long bytes() {
    return bytes;
  }
}
