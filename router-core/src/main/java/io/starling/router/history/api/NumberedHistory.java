package io.starling.router.history.api;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A history with numbered events, so that a reader can continue from a {@link Place}.
 *
 * <p>Threads: safe for all. Unless noted, its methods may block on a disk, so call them through
 * {@link #search}.
 */
public interface NumberedHistory extends EventHistory {

  /**
   * The other nodes that have announced their first event to this one.
   *
   * @param next completes on any thread when there is another writer
   */
  record Writers(Set<String> names, CompletableFuture<?> next) {}

  /**
   * Returns the known writers, without waiting. It returns null unless this node announces its own
   * first event to all others, in a large cluster before it acknowledges the event.
   */
  default @Nullable Writers writers() {
    return null;
  }

  /** Returns the feed of this node's committed events, without waiting; null if there is none. */
  default @Nullable CommitFeed commits() {
    return null;
  }

  /**
   * Returns the next events after a position.
   *
   * @param others the other nodes' {@link #part}s
   * @param missing how many members' parts are missing. Unless it is 0, the page waits for events
   *     that only they may have
   */
  EventPage next(PageRequest request, List<byte[]> others, int missing);

  /** Returns this node's events after a position, in the storage's wire format. */
  byte[] part(PageRequest request);

  /**
   * Like {@link #part}, for about {@code count} events of each log before the position. Its runs go
   * backwards, so {@link EventRun#last} is a log's oldest event. None is empty or has damage.
   */
  byte[] partBefore(PageRequest request, int count);

  /** Returns the runs in a part of any node. */
  List<? extends EventRun> runsIn(byte[] part);

  /** Returns which events the logs of this node have. */
  List<LogExtent> extents();

  /** Like {@link #extents()} for the logs that are open, without waiting; null if unknown. */
  default @Nullable List<LogExtent> openExtents() {
    return null;
  }

  /** Returns the size on disk of the open log of a sequence, without waiting; 0 if unknown. */
  default long bytesOf(long sequence) {
    return 0;
  }

  /** Returns the extents of another node's logs, from the start of its {@link #part}. */
  List<LogExtent> extents(byte[] part);

  /**
   * Returns the position after an event, or null if this node does not store it. Other nodes'
   * events from the ten seconds before it are read again, because the reader may not have seen
   * them. Only the event's own sequence has a mark.
   */
  @Nullable Place behind(long publication);
}
