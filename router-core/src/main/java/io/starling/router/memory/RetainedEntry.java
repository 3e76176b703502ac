package io.starling.router.memory;

import io.starling.router.memory.RetainedEvents.Change;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a topic from a moment on: an event, or that older ones are forgotten.
 *
 * <p>The entries of a topic are a list, latest first, that ends with the first one which hides all
 * before it. It depends on what has come and not on the order in which it came. If that one is over
 * before one that it hides, a mark follows it: a node that was away would bring the older one back.
 *
 * <p>A higher revision hides all lower ones, whatever its receiver lists are. Only a {@linkplain
 * Change#RESET reset} lowers the revision. It stays at the end of the list, so that a node that has
 * missed it cannot bring the old revision back.
 *
 * @param position the place in the order of coming
 * @param expiry when it is over, if it ever is
 * @param whole the event, unless it is packed. A mark that older events are forgotten has neither.
 * @param successor the mark that follows a {@link #placeholder}
 * @param isMissed whether a missing member may have an older value of the topic
 */
record RetainedEntry(
    Uri topic,
    long position,
    long stamp,
    long revision,
    long expiry,
    boolean expires,
    @Nullable KeptEvent whole,
    @Nullable PackedEvent packed,
    @Nullable RetainedEntry successor,
    boolean isMissed) {

  /** The memory of a packed event with its place in the table, without its topic and arguments. */
  private static final int PACKED_BYTES = 232;

  /** What the table and the entry add to a whole event. */
  private static final int TABLE_BYTES = 128;

  /** How long a mark tells other nodes that something is forgotten. */
  static final long MARK_NANOS = Duration.ofDays(7).toNanos();

  /** The stamp of a mark that precedes all events of its revision, and only keeps that revision. */
  private static final long FLOOR_STAMP = 1;

  static final Comparator<RetainedEntry> BY_EXPIRY =
      ((Comparator<RetainedEntry>) (a, b) -> Long.signum(a.expiry - b.expiry))
          .thenComparingLong(RetainedEntry::position);

  private static final Comparator<RetainedEntry> BY_VERSION =
      Comparator.comparingLong(RetainedEntry::revision).thenComparingLong(RetainedEntry::stamp);

  /** Creates an entry that shares one topic object with the topic's present entries. */
  static RetainedEntry of(Change change, List<RetainedEntry> present, long position, long now) {
    KeptEvent event = change.event();
    PackedEvent packed = event == null ? null : PackedEvent.of(event, change.revision());
    Uri topic = present.isEmpty() ? change.topic().compact() : present.getFirst().topic;
    boolean isHeld = event == null && change.nanos() == 0;
    return new RetainedEntry(
        topic,
        position,
        change.stamp(),
        change.revision(),
        now + (isHeld ? MARK_NANOS : change.nanos()),
        change.nanos() > 0,
        event != null && packed == null ? event.sharing(topic) : null,
        packed,
        null,
        isHeld);
  }

  /** Returns whether it is a mark, and not the {@link #placeholder} of an event. */
  boolean isTombstone() {
    return isMark() && successor == null;
  }

  /**
   * Returns whether it is a tombstone that waits for a missing member. It has no lifetime, which
   * also identifies it on disk and between nodes.
   */
  boolean isHeld() {
    return isMissed && isTombstone();
  }

  /** Returns the entry with another {@link #isMissed}, which holds or releases a tombstone. */
  RetainedEntry withMissed(boolean missed) {
    return missed == isMissed
        ? this
        : new RetainedEntry(
            topic,
            position,
            stamp,
            revision,
            expiry,
            isTombstone() ? !missed : expires,
            whole,
            packed,
            successor == null ? null : successor.withMissed(missed),
            missed);
  }

  boolean isMark() {
    return whole == null && packed == null;
  }

  /** Returns null for a mark. Two calls can return events that are not equal. */
  @Nullable KeptEvent event() {
    return packed == null ? whole : packed.unpack(topic, revision);
  }

  /**
   * Returns the memory that an event takes, or 0 for a mark. It must not depend on the expiry,
   * which the admission of a stored write does not know.
   */
  long bytes() {
    if (packed != null) {
      return (long) PACKED_BYTES + topic.byteLength() + packed.arguments().length;
    }
    return whole == null ? 0 : bytesMax(whole);
  }

  /** Returns the memory that an event takes if it cannot be packed. */
  static long bytesMax(KeptEvent event) {
    return TABLE_BYTES + event.bytes();
  }

  long nominalBytes() {
    KeptEvent event = event();
    return event == null ? 0 : event.nominalBytes();
  }

  /**
   * Returns the mark that stands in for this event, which has found no room. It has the event's
   * stamp, so other nodes do not offer the event again until it expires. They and the disk only get
   * its successor, which cannot hide the event.
   */
  RetainedEntry placeholder(long until) {
    return new RetainedEntry(
        topic, position, stamp, revision, until, true, null, null, markAfter(until), false);
  }

  /** Returns the same as a change for another node, with the time that is left. */
  Change toChange(long now) {
    return successor != null
        ? successor.toChange(now)
        : new Change(topic, stamp, event(), expires ? expiry - now : 0, revision);
  }

  /** Returns whether {@link #toChange} has anything to report. */
  boolean isKnownAt(long now) {
    return !(successor == null ? this : successor).isOver(now);
  }

  boolean isOver(long now) {
    return expires && now - expiry >= 0;
  }

  /** Returns whether older entries of its topic mean nothing any more. */
  private boolean hidesOlder() {
    return whole == null || whole.isUnrestricted();
  }

  /**
   * Returns the entries of a topic with another one, which is not among them when it is hidden.
   *
   * @param leavesMarks whether there are other nodes
   */
  static List<RetainedEntry> with(
      RetainedEntry entry, List<RetainedEntry> present, boolean leavesMarks) {
    List<RetainedEntry> all = new ArrayList<>(present);
    int place = 0;
    while (place < all.size() && BY_VERSION.compare(all.get(place), entry) > 0) {
      place++;
    }
    if (place == all.size() || BY_VERSION.compare(all.get(place), entry) < 0) {
      all.add(place, entry);
    }
    RetainedEntry reset = all.stream().filter(RetainedEntry::isReset).findFirst().orElse(null);
    if (reset == null) {
      return List.copyOf(ofHighestRevision(all, leavesMarks));
    }
    all.removeIf(it -> it.stamp <= reset.stamp);
    List<RetainedEntry> kept = all.isEmpty() ? all : ofHighestRevision(all, leavesMarks);
    kept.removeIf(
        RetainedEntry::isFloor); // Other nodes would take it for one from before the reset.
    kept.add(reset);
    return List.copyOf(kept);
  }

  /** Flags a topic's next entries as missed. Unchanged events keep their identity for the views. */
  static List<RetainedEntry> missed(List<RetainedEntry> present, List<RetainedEntry> next) {
    return next.stream()
        .map(it -> it.isMark() || !present.contains(it) ? it.withMissed(true) : it)
        .toList();
  }

  boolean isReset() {
    return revision == Change.RESET;
  }

  private static List<RetainedEntry> ofHighestRevision(
      List<RetainedEntry> all, boolean leavesMarks) {
    long highest = all.getFirst().revision;
    all.removeIf(it -> it.revision < highest);
    List<RetainedEntry> kept = normal(all, leavesMarks);
    if (highest > 0) {
      all.stream()
          .filter(it -> it.isFloor() || (it.expires && !it.hidesOlder()))
          .map(it -> it.isFloor() ? it : it.markAfter(it.expiry))
          .max(BY_EXPIRY)
          .ifPresent(kept::add);
    }
    return kept;
  }

  private boolean isFloor() {
    return isMark() && stamp == FLOOR_STAMP && revision > 0;
  }

  private static List<RetainedEntry> normal(List<RetainedEntry> all, boolean leavesMarks) {
    int addressed = addressed(all);
    List<RetainedEntry> kept = new ArrayList<>(all.subList(0, addressed));
    AddressedEvents.trim(kept);
    if (addressed < all.size() && !all.get(addressed).isFloor()) {
      RetainedEntry last = all.get(addressed);
      kept.add(last);
      RetainedEntry mark = leavesMarks || last.revision > 0 ? last.mark(all) : null;
      if (mark != null) {
        kept.add(mark);
      }
    }
    return kept;
  }

  /** Returns the number of events with receiver lists, which come first in a topic's entries. */
  static int addressed(List<RetainedEntry> entries) {
    int count = 0;
    while (count < entries.size() && !entries.get(count).hidesOlder()) {
      count++;
    }
    return count;
  }

  /** Returns the mark that has to be there when this one is over, or null. */
  private @Nullable RetainedEntry mark(List<RetainedEntry> all) {
    if (isMark() || !expires) {
      return null;
    }
    for (RetainedEntry older : all.subList(all.indexOf(this) + 1, all.size())) {
      if (older.isMark() && older.stamp == stamp - 1 && older.revision == revision) {
        return older;
      }
      if (!older.expires || older.expiry - expiry > 0) {
        return markAfter(expiry);
      }
    }
    return revision > 0 ? markAfter(expiry) : null;
  }

  /** The mark of an event for some must not hide the events for others. */
  private RetainedEntry markAfter(long end) {
    long upTo = hidesOlder() ? stamp - 1 : FLOOR_STAMP;
    return new RetainedEntry(
        topic, position, upTo, revision, end + MARK_NANOS, true, null, null, null, false);
  }
}
