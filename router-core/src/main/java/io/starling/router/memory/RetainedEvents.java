package io.starling.router.memory;

import io.starling.wamp.message.RetainedState;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The retained events of a realm: per topic the latest one (WAMP, "Event Retention").
 *
 * <p>An event with black or white lists does not hide the one before from those that it is not for:
 * of each topic the latest event for everybody is kept and some newer ones for some.
 *
 * <p>Each node of a cluster has all of them. Which event is the latest is decided by revisions and
 * then by {@linkplain io.starling.router.loop.Stamps stamps}, so nodes that have heard of the same
 * events keep the same, in whatever order they came.
 *
 * <p>Here events have positions 1, 2, 3, ... in the order of {@link #put}: who has read up to a
 * position knows which live events it has had. Times are nanoseconds of an arbitrary origin.
 *
 * <p>Threads: safe for all; must not block for long.
 */
public interface RetainedEvents {

  /**
   * What became of a topic.
   *
   * @param stamp tells when, among all nodes
   * @param event the event that was retained, or null when those up to the stamp were forgotten
   * @param nanos how long this is to be remembered; 0 for ever
   * @param revision the writer's, which takes precedence over the stamp; 0 for none
   */
  record Change(Uri topic, long stamp, @Nullable KeptEvent event, long nanos, long revision) {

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
   * A part of what another node does not have.
   *
   * @param next the topic behind which the next part begins, or null after the last part
   */
  record Part(List<Change> changes, @Nullable Uri next) {}

  /** Returns the {@linkplain RetainedStorage#incarnation incarnation} of the events' realm. */
  int incarnation();

  /** Returns the stamp of an event or removal that comes now. */
  long stamp(long unixMillis);

  /**
   * Takes up a change, unless something newer is known of its topic. An event for which there is no
   * room is not kept, and what was kept of its topic is forgotten, for it is out of date.
   *
   * @return the position of the event, or of the newer one that is kept in its place; 0 when there
   *     is no room
   */
  long put(Change change, long now);

  /** Returns the position of the latest event that {@link #find} finds. */
  long position();

  /**
   * Returns the latest fitting event of each topic, in the order of their positions.
   *
   * @param match how topics are matched
   * @param uri the topic or pattern
   * @param upTo the last position that counts
   */
  List<KeptEvent> find(MatchPolicy match, Uri uri, long upTo, Predicate<KeptEvent> fits, long now);

  /**
   * Forgets the events of matching topics, but for those that are newer than the removal.
   *
   * @param stamp that of the removal
   * @return of how many topics
   */
  int clear(MatchPolicy match, Uri uri, long stamp, long now);

  /**
   * Returns a digest of all that is known, in a number of parts: equal where two nodes know the
   * same.
   */
  long[] digest(long now);

  /**
   * Returns what a node does not have, or has otherwise.
   *
   * @param digest that of the other node, empty when it knows nothing
   * @param after the topic behind which to begin, or null
   */
  Part missing(long[] digest, @Nullable Uri after, long now);

  /** Returns what is known of a topic, the latest first. */
  List<Change> changes(Uri topic, long now);

  /**
   * Returns whether a node has evicted a tombstone that a missing member may need. This ends when
   * all members have been back for some minutes.
   */
  default boolean lacksTombstones(long now) {
    return false;
  }

  /** Returns the number of events kept. */
  int size();

  /** About how many bytes the events take. */
  long bytes();
}
