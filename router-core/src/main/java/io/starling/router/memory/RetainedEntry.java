package io.starling.router.memory;

import io.starling.router.memory.RetainedEvents.Change;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One version of a topic's retained state: an event, or a tombstone ("mark") for older events.
 *
 * <p>A topic's entries are a list, newest first, that ends with the first entry that hides all
 * older ones. The list does not depend on the order of arrival. If that entry expires before one
 * that it hides, a mark follows it, so that an offline node cannot bring the older one back.
 *
 * <p>A higher revision hides all lower ones, whatever its receiver lists are. Only a {@linkplain
 * Change#RESET reset} lowers the revision. It stays at the end of the list, so that a node that has
 * missed it cannot bring the old revision back.
 *
 * @param position its sequence number in this node's order of arrival
 * @param expiry when it expires, if it does
 * @param whole the event, unless it is packed. A mark has neither.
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

  /** Bytes of a packed event and its table entry, excluding its topic and arguments. */
  private static final int PACKED_BYTES = 232;

  /** Bytes that the table and the entry add to an unpacked event. */
  private static final int TABLE_BYTES = 128;

  /** How long a tombstone is kept for other nodes. */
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

  /** Converts it to a change for another node, with its remaining lifetime. */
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

  /** Returns whether it supersedes all older entries of its topic. */
  private boolean hidesOlder() {
    return whole == null || whole.isUnrestricted();
  }

  /**
   * Merges an entry into a topic's entries. The result omits it if it is superseded.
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
    kept.removeIf(RetainedEntry::isFloor); // Other nodes would treat it as older than the reset.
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

  /** Returns the mark that must remain after this entry expires, or null. */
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

  /** The mark of an event with receiver lists must not hide events for other receivers. */
  private RetainedEntry markAfter(long end) {
    long upTo = hidesOlder() ? stamp - 1 : FLOOR_STAMP;
    return new RetainedEntry(
        topic, position, upTo, revision, end + MARK_NANOS, true, null, null, null, false);
  }
}
