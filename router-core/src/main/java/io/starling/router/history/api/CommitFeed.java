package io.starling.router.history.api;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports this node's events of a durable history when they are committed, that is, stored on as
 * many disks as an acknowledgement needs. The router pushes them to the followers' nodes.
 *
 * <p>Threads: safe for all; never waits. Callbacks run on any thread, in the order of the events,
 * and must not wait either.
 */
public interface CommitFeed {

  /**
   * Committed events.
   *
   * @param runs one run for {@link #decode}, which can be empty; none if the node has no events
   * @param horizon a stamp up to which the node has no events after the run; can be 0
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Commit(byte[] runs, long horizon) {}

  /**
   * Replaces the listener; null removes it. It takes each commit, or null for events that are only
   * available from the log, such as a large batch.
   */
  void setListener(@Nullable Consumer<@Nullable Commit> listener);

  /**
   * Gives all future events a stamp after this one, and waits until the earlier ones are committed.
   *
   * @param then takes a commit without events, or null if the wait has failed
   */
  void advanceHorizon(long stamp, Consumer<@Nullable Commit> then);

  /** Decodes a commit of any node; null if it belongs to another generation of the history. */
  @Nullable List<? extends EventRun> decode(byte[] runs);

  /** Returns a number that changes when events are erased or cleared. */
  long removals();
}
