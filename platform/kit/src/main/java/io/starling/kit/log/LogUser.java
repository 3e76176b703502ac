package io.starling.kit.log;

import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.util.List;

/**
 * The feature that stores its messages in a {@link ReplicatedLog}.
 *
 * <p>Threads: {@link #bytesOf} and {@link #hold} must not wait; the other methods may wait for the
 * disk.
 *
 * @param <T> a message that is queued in memory
 */
public interface LogUser<T> extends LocalLogs.Retention {

  /** Returns how much memory a queued message takes. */
  long bytesOf(T message);

  /**
   * Returns one entry for each message, in the same order. An entry is never empty, and has the
   * same id and time if its message is encoded again after a failed write. Calls do not overlap.
   */
  List<JournalEntry> encode(List<T> messages);

  /**
   * Returns whether a replica should store a message before this node writes it. That takes longer,
   * but after a crash the node does not return with a message that no other node could find. It
   * applies only to a batch in which all messages ask for it. Call {@link ReplicatedLog#copyIfSole}
   * before relying on such a replica.
   */
  default boolean goesToReplicaFirst(T message) {
    return false;
  }

  /** Called before each batch is taken from the queue, with the sequence that will store it. */
  default void beforeWrite(LocalLog own) throws IOException {}

  /**
   * Called for each batch of this node when it is confirmed, in order and before its waiters are
   * notified. It runs under a lock of the log, so it must neither wait nor call the log.
   */
  default void confirmed(ConfirmedBatch batch) {}

  /** Called before the entries that another node has sent are stored. */
  default void receiving(ReplicationBatch batch) {}

  /** Called when the entries that another node has sent are on this node's disk. */
  default void received(ReplicationBatch batch) {}
}
