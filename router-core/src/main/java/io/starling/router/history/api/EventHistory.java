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
 * What was published to a topic or pattern, the latest events of it (WAMP, "Event History").
 *
 * <p>Events have positions that rise in the order of {@link #add}, which is the order of their
 * receipt. They are {@linkplain io.starling.router.loop.Stamps stamps}, so the events of several
 * nodes have one order, too. Neither publication ids nor times of day have an order to go by: the
 * former are random, and clocks are set. Times in nanoseconds are of an arbitrary origin.
 *
 * <p>Threads: safe for all. Who reads while others add sees every event that is there all the time.
 * {@link #find}, {@link #after} and {@link #before} may wait for a disk: whoever must not wait has
 * them called by {@link #search}.
 */
public interface EventHistory {

  /**
   * An event and when it came.
   *
   * @param position its place in this history
   * @param unixMillis milliseconds since 1970 in UTC
   */
  record Entry(long position, long unixMillis, KeptEvent event) {}

  /**
   * What adding an event did.
   *
   * @param kept whether it is remembered; not when it alone takes more bytes than there may be
   * @param overNumber how many events were forgotten because there were too many
   * @param overBytes how many were forgotten because they took too many bytes
   * @param overTime how many were forgotten because their time was over
   */
  record Added(boolean kept, int overNumber, int overBytes, int overTime) {}

  /**
   * Remembers an event.
   *
   * @param unixMillis when it came, in milliseconds since 1970 in UTC
   */
  Added add(KeptEvent event, long unixMillis, long now);

  /** Like {@link #add}, but the event may not be written until {@link #endBatch}. */
  default Added addToBatch(KeptEvent event, long unixMillis, long now) {
    return add(event, unixMillis, now);
  }

  /** Starts to write the events that were added, all with one sync. */
  default void endBatch() {}

  /** Returns whether it takes more events now; otherwise nobody may get them. */
  default boolean hasRoom() {
    return true;
  }

  /**
   * Says when all events that were added before are as safe as they are meant to be.
   *
   * @param then is called once after {@link Taken#LATER}, from any thread: with null, or with why
   *     they are not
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
   * Tells the {@linkplain KeptEvent#name() names} of events that it has not got by {@link #add}:
   * soon those that it was opened with, and those of other nodes when they come. Never waits.
   */
  default void tellNames(NamedPublications to) {}

  /**
   * Completes once {@link #tellNames} has covered the events that have reached this node so far.
   */
  default CompletableFuture<?> whenNamesAreKnown() {
    return CompletableFuture.completedFuture(null);
  }

  /** Searches where it may wait: at once for a history in memory. */
  default <T extends @Nullable Object> CompletableFuture<T> search(Supplier<T> search) {
    return CompletableFuture.completedFuture(search.get());
  }

  /** Sets other bounds, which hold when the next event is added. */
  void setBounds(HistorySettings bounds);

  /**
   * Forgets all events. Never waits.
   *
   * @return how many there were
   */
  int clear();

  /** Returns the history's memory to the budget, because the realm has stopped using it. */
  default void release() {}

  /** Returns the event of a publication, or null when it is not or no longer there. */
  @Nullable Entry find(long publication, long now);

  /** Returns some of the first events behind a position, in order; none only at the end. */
  List<Entry> after(long position, int wanted, long now);

  /** Like the other method, but may leave out events of other topics. */
  default List<Entry> after(long position, int wanted, long now, TopicPattern topics) {
    return after(position, wanted, now);
  }

  /**
   * Returns some of the last events before a position, the latest first; none only at the
   * beginning.
   */
  List<Entry> before(long position, int wanted, long now);

  /** Like the other method, but may leave out events of other topics. */
  default List<Entry> before(long position, int wanted, long now, TopicPattern topics) {
    return before(position, wanted, now);
  }

  /** Returns the position of the latest event, 0 when there never was one. */
  long position();

  /**
   * Returns when the oldest and the latest event came, in milliseconds since 1970; nothing when
   * there is none. Never waits.
   */
  List<Long> times(long now);

  /** Returns the number of events. */
  int size();

  /** About how many bytes the events take. */
  long bytes();
}
