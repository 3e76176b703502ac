package io.starling.security.token;

import io.starling.security.directory.Change;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The port to durable storage for keys and tickets. Entries are secret, and should be encrypted at
 * rest. Callers write entries, and update their memory only from what they {@link #follow follow},
 * so local and remote writes take the same path.
 *
 * <p>Threads: safe for all; changes block on the disk, so never on an event loop.
 */
public interface SecretStore {

  /** The prefix of kinds that backups leave out, because an old copy would undo a logout. */
  String UNARCHIVED = "unarchived_";

  /** The kind of the entries that a node keeps to itself. */
  String UNSHARED = UNARCHIVED + "unshared";

  /** The kind of the entries that erase events. A full store still has room for them. */
  String ERASURE = "event_erasure";

  /**
   * A stored entry.
   *
   * @param realm the realm with which it is deleted
   * @param kind its type
   * @param id unique among those of a kind in a realm
   * @param value text, whose format depends on the kind
   * @param expires when it may be deleted; null for never
   */
  record Entry(Uri realm, String kind, String id, String value, @Nullable Instant expires) {

    @Override
    public String toString() {
      return realm + " " + kind + " " + id;
    }
  }

  /**
   * A change of an entry.
   *
   * @param before null if it is new
   * @param after null if it was removed
   */
  record Kept(@Nullable Entry before, @Nullable Entry after) {

    /** Returns the entry after the change, or the entry that was removed. */
    public Entry latest() {
      return Objects.requireNonNull(after == null ? before : after);
    }
  }

  /** Receives the changes of entries. */
  @FunctionalInterface
  interface Follower {

    /** Receives the changes of one transaction. It must not block. */
    void changed(List<Kept> together);

    /** Receives a batch of missed writes, which may contain only part of a transaction. */
    default void caughtUp(List<Kept> part) {
      changed(part);
    }
  }

  /** The writes of one transaction. */
  interface Writing {

    /** Adds or replaces an entry. */
    void put(Entry entry);

    /**
     * Like {@link #put}, for an entry that a node with an empty disk can create again before it
     * reaches its cluster. When the stores merge, the entry that was created first wins. The entry
     * does not expire.
     */
    default void putFirstWins(Entry entry) {
      put(entry);
    }

    /** Like {@link #put}, for the node's own bookkeeping, which no quota refuses. */
    default void putUnmetered(Entry entry) {
      put(entry);
    }

    /**
     * Runs a task once, after this change is committed and before the next one begins. It does not
     * run if the change fails, and must not block.
     */
    default void afterCommit(Runnable task) {
      task.run();
    }

    /** Removes an entry, if it exists. */
    void remove(Uri realm, String kind, String id);
  }

  /** Returns the account for objects that are built from this store's entries. */
  default BuiltMemory builtMemory() {
    return BuiltMemory.UNLIMITED;
  }

  /** Like {@link io.starling.security.directory.Changes#checkRoom}, for a change of entries. */
  default void checkRoom(Map<String, Long> growth, Consumer<Writing> change) {}

  /** Returns how often a realm of this name was removed, as far as this node knows. */
  default int incarnation(Uri realm) {
    return 0;
  }

  /** Returns a committed entry, or null. A follower can use this instead of keeping a copy. */
  @Nullable Entry find(Uri realm, String kind, String id);

  /** Reports all entries of a kind to a follower in one call, and then each change. */
  void follow(String kind, Follower follower);

  /** Registers a callback that adds dependent writes to each local change of the directory. */
  void alongWith(BiConsumer<Change, Writing> consequence);

  /**
   * Applies a change atomically, and returns once it is durable and the followers have seen it.
   * Inside a directory change on the same thread, it joins that transaction and commits later.
   *
   * @param change makes the writes, on this thread; it may be retried, see {@link
   *     io.starling.security.directory.Changes#call}
   * @throws RuntimeException if the change throws or cannot be stored
   */
  <T extends @Nullable Object> T change(Function<Writing, T> change);
}
