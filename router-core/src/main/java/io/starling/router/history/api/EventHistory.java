package io.starling.router.history.api;

import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.TopicPattern;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of a topic or pattern (WAMP, "Event History").
 *
 * <p>Positions increase in the order of {@link #add}, which is the order of receipt. They are
 * {@linkplain io.starling.router.loop.Stamps stamps}, so they also order events across nodes.
 * Publication ids cannot do that because they are random, nor can wall clocks because they jump.
 * Times in nanoseconds have an arbitrary origin.
 *
 * <p>Threads: safe for all. A reader sees every event that exists throughout its read. {@link
 * #find}, {@link #after} and {@link #before} may block on a disk, so a thread that must not block
 * calls them through {@link #search}.
 */
public interface EventHistory {

  /**
   * An event with its time of receipt.
   *
   * @param position its position in this history
   * @param unixMillis milliseconds since 1970 in UTC
   */
  record Entry(long position, long unixMillis, KeptEvent event) {}

  /**
   * The outcome of adding an event.
   *
   * @param kept whether it was stored; false if it alone exceeds the size limit
   * @param overNumber how many events the count limit evicted
   * @param overBytes how many events the size limit evicted
   * @param overTime how many events had expired
   */
  record Added(boolean kept, int overNumber, int overBytes, int overTime) {}

  /**
   * Stores an event.
   *
   * @param unixMillis its time of receipt, in milliseconds since 1970 in UTC
   */
  Added add(KeptEvent event, long unixMillis, long now);

  /** Like {@link #add}, but the event may not be written until {@link #endBatch}. */
  default Added addToBatch(KeptEvent event, long unixMillis, long now) {
    return add(event, unixMillis, now);
  }

  /** Starts to write the events that were added, all with one sync. */
  default void endBatch() {}

  /** Returns whether it accepts more events. If not, publications must be refused. */
  default boolean hasRoom() {
    return true;
  }

  /**
   * Reports when all events added so far are as durable as the history requires.
   *
   * @param then called once after {@link Taken#LATER}, on any thread, with null or the failure
   */
  default Taken whenStored(Consumer<@Nullable Failure> then) {
    return Taken.AT_ONCE;
  }

  /**
   * Copies an event to another node if only a replica on this node has it.
   *
   * @return fails if nodes are reachable, but none of them stores the event
   */
  default CompletableFuture<?> copyIfSole(long publication) {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Reports the {@linkplain KeptEvent#name() deduplication ids} of events that bypassed {@link
   * #add}: those on disk soon, and other nodes' events as they arrive. Never waits.
   */
  default void tellNames(NamedPublications to) {}

  /**
   * Completes once {@link #tellNames} has covered the events that have reached this node so far.
   */
  default CompletableFuture<?> whenNamesAreKnown() {
    return CompletableFuture.completedFuture(null);
  }

  /** Runs a search on a thread that may block, or synchronously for an in-memory history. */
  default <T extends @Nullable Object> CompletableFuture<T> search(Supplier<T> search) {
    return CompletableFuture.completedFuture(search.get());
  }

  /** Sets new bounds, which apply when the next event is added. */
  void setBounds(HistorySettings bounds);

  /**
   * Removes all events. Never waits.
   *
   * @return their number
   */
  int clear();

  /** Returns the history's memory to the budget, because the realm has stopped using it. */
  default void release() {}

  /** Returns the event with a publication id, or null if it is not stored. */
  @Nullable Entry find(long publication, long now);

  /** Returns the next events after a position, in order. Empty only at the end. */
  List<Entry> after(long position, int wanted, long now);

  /** Like the other method, but may leave out events of other topics. */
  default List<Entry> after(long position, int wanted, long now, TopicPattern topics) {
    return after(position, wanted, now);
  }

  /** Returns the events just before a position, newest first. Empty only at the beginning. */
  List<Entry> before(long position, int wanted, long now);

  /** Like the other method, but may leave out events of other topics. */
  default List<Entry> before(long position, int wanted, long now, TopicPattern topics) {
    return before(position, wanted, now);
  }

  /** Returns the position of the latest event, or 0 if there never was one. */
  long position();

  /**
   * Returns the times of the oldest and the newest event, in milliseconds since 1970, or an empty
   * list. Never waits.
   */
  List<Long> times(long now);

  /** Returns the number of events. */
  int size();

  /** Returns the events' approximate size in bytes. */
  long bytes();
}
