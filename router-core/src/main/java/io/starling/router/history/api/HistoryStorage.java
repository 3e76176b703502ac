package io.starling.router.history.api;

import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * Keeps histories that outlive the node.
 *
 * <p>Threads: safe for all; only {@link #handOver} waits for a disk.
 */
@FunctionalInterface
public interface HistoryStorage {

  /** Remembers all in memory, where no storage was set up. */
  HistoryStorage NONE = (realm, settings, stamps) -> new HistoryInMemory(settings, stamps);

  /**
   * Events of one node for another one to keep.
   *
   * @param match of the history
   * @param uri of the history
   * @param events in the form that storages have agreed on; perhaps none, but a question
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Copy(Uri realm, MatchPolicy match, Uri uri, byte[] events) {}

  /** Has other nodes keep copies; from any thread. */
  interface Copier {

    /** Returns the nodes that can keep some now. */
    List<RemoteNode> nodes();

    /** Returns whether all members of the cluster can be reached. */
    default boolean isWhole() {
      return true;
    }

    /**
     * Sends a copy.
     *
     * @param then takes what {@link #keep} has told there; {@link #REFUSED} also when the node does
     *     not answer within some seconds
     */
    void copy(RemoteNode to, Copy copy, LongConsumer then);
  }

  /** Says that a node does not keep a copy. */
  long REFUSED = -1;

  /**
   * Opens the history of a topic or pattern with the events that it has.
   *
   * @param stamps those of the realm
   */
  EventHistory open(Uri realm, HistorySettings settings, Stamps stamps);

  /** Returns whether any consumer or bridge lacks a durable history. Asked for each publication. */
  default boolean hasStrandedReaders() {
    return false;
  }

  /**
   * Reports a publication of this node while {@link #hasStrandedReaders}.
   *
   * @param onDisk the durable histories that store it
   */
  default void published(Uri realm, Uri topic, List<? extends TopicPattern> onDisk) {}

  /** Returns the events of a position's history that were deleted since it was saved. */
  default DeletedEvents deletedSince(Uri realm, Place position) {
    return DeletedEvents.NONE;
  }

  /**
   * Returns when a durable history of this name was last removed from a realm, in milliseconds
   * since 1970; 0 if that never happened.
   */
  default long removalMillis(Uri realm, TopicPattern history) {
    return 0;
  }

  /**
   * Finds the position after the last event that this node has of a position's history, which was
   * removed from its realm. The result has no sequences if there are no files.
   */
  default CompletableFuture<Place> endOfRemoved(Uri realm, Place position) {
    return CompletableFuture.completedFuture(Place.START);
  }

  /** Returns what keeps the retained events. */
  default RetainedStorage retained() {
    return RetainedStorage.NONE;
  }

  /** Says who has other nodes keep copies. */
  default void copyBy(Copier copier) {}

  /**
   * Copies all stored events to other nodes, so that this node can leave its cluster. Waits until
   * they are there. The node then refuses new events.
   *
   * @throws IOException if some events cannot be copied; the node keeps accepting events
   */
  default void handOver() throws IOException {}

  /** Returns whether a {@link #handOver} has made the durable histories refuse new events. */
  default boolean isLeaving() {
    return false;
  }

  /**
   * Keeps events of another node.
   *
   * @param sender the name of that node
   * @param then takes the number of the last one that is on disk, 0 for none, or {@link #REFUSED};
   *     from any thread
   */
  default void keep(String sender, Copy copy, LongConsumer then) {
    then.accept(REFUSED);
  }
}
