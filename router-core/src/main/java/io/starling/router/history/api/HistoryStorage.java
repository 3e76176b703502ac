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
 * Stores durable histories.
 *
 * <p>Threads: safe for all; only {@link #handOver} waits for a disk.
 */
@FunctionalInterface
public interface HistoryStorage {

  /** Keeps all histories in memory, for a router without storage. */
  HistoryStorage NONE = (realm, settings, stamps) -> new HistoryInMemory(settings, stamps);

  /**
   * A batch of one node's events for another node to replicate.
   *
   * @param match the history's match policy
   * @param uri the history's topic or pattern
   * @param events in the storage's wire format; a batch without events is a query
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Copy(Uri realm, MatchPolicy match, Uri uri, byte[] events) {}

  /** Sends events to other nodes for replication. Any thread can call it. */
  interface Copier {

    /** Returns the nodes that can store replicas now. */
    List<RemoteNode> nodes();

    /** Returns whether all members of the cluster can be reached. */
    default boolean isWhole() {
      return true;
    }

    /**
     * Sends a batch.
     *
     * @param then gets the remote result of {@link #keep}, or {@link #REFUSED} after a few seconds
     *     without a reply
     */
    void copy(RemoteNode to, Copy copy, LongConsumer then);
  }

  /** The result when a node does not store a batch. */
  long REFUSED = -1;

  /**
   * Opens the history of a topic or pattern, with its stored events.
   *
   * @param stamps the realm's stamp source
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

  /** Returns the storage of retained events. */
  default RetainedStorage retained() {
    return RetainedStorage.NONE;
  }

  /** Sets the sender for replication. */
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
   * Stores a replica of another node's events.
   *
   * @param sender the name of that node
   * @param then called on any thread with the number of the last event on disk, 0 for none, or
   *     {@link #REFUSED}
   */
  default void keep(String sender, Copy copy, LongConsumer then) {
    then.accept(REFUSED);
  }
}
