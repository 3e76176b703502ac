package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.Place;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.TopicPattern;
import io.starling.store.log.Redaction;
import io.starling.wamp.uri.Uri;
import java.util.List;

/**
 * The services that durable histories need from their node.
 *
 * <p>Threads: safe for all; only {@link #saveDeletedLate} waits.
 */
public interface HistoryContext {

  /** For histories without a node. */
  HistoryContext NONE = new HistoryContext() {};

  /** Returns how often a realm of this name was removed. */
  default int incarnation(Uri realm) {
    return 0;
  }

  /** Returns the account that pays for the topic indexes of a realm's histories. */
  default MemoryAccount indexMemory(Uri realm) {
    return MemoryAccount.unlimited(MemoryHolder.HISTORY_INDEXES);
  }

  /** See {@link HistoryStorage#removalMillis}. */
  default long removalMillis(Uri realm, TopicPattern history) {
    return 0;
  }

  /** Returns the redaction that removes erased events from a history's logs. */
  default Redaction erased(Name history) {
    return Redaction.NONE;
  }

  /** Returns the saved positions for which a history with {@code full: refuse} waits. */
  default List<Place> readers(Name history) {
    return List.of();
  }

  /**
   * Returns the positions that only keep events from expiring by the default age. They belong to
   * dead letters, and to bridge entries that are durable by default.
   */
  default List<Place> unawaitedReaders(Name history) {
    return List.of();
  }

  /**
   * Counts events that this node acknowledged after their history was deleted, and has now deleted
   * too.
   */
  default void deletedLate(Name history, long events) {}

  /**
   * Like {@link #deletedLate}, but returns only when the count will survive a crash.
   *
   * @throws RuntimeException if it cannot be saved; nothing is counted then
   */
  default void saveDeletedLate(Name history, long events) {}

  /** Returns whether the cluster is complete with this node alone. */
  default boolean isOnlyMember() {
    return false;
  }

  /** See {@link HistoryStorage#hasStrandedReaders}. */
  default boolean hasStrandedReaders() {
    return false;
  }

  /** See {@link HistoryStorage#published}. */
  default void published(Uri realm, Uri topic, List<? extends TopicPattern> onDisk) {}
}
