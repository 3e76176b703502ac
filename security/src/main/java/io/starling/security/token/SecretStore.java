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
 * Keeps keys and tickets: the port of durable storage for them. What is kept is secret and is to be
 * encrypted where it lies. Who uses it says what is to be kept, and has in memory what it is {@link
 * #follow told}: so what another node writes is taken like what this one does.
 *
 * <p>Threads: safe for all; what changes waits for the medium, so never on an event loop.
 */
public interface SecretStore {

  /** Starts the kinds that backups leave out, because an old copy would undo a logout. */
  String UNARCHIVED = "unarchived_";

  /** The kind of the entries that a node keeps to itself. */
  String UNSHARED = UNARCHIVED + "unshared";

  /** The kind of the entries that erase events. A full store still has room for them. */
  String ERASURE = "event_erasure";

  /**
   * Something that is kept.
   *
   * @param realm the realm that it belongs to, with which it goes
   * @param kind what it is
   * @param id unique among those of a kind in a realm
   * @param value text in JSON
   * @param expires when it may be forgotten; null for never
   */
  record Entry(Uri realm, String kind, String id, String value, @Nullable Instant expires) {

    @Override
    public String toString() {
      return realm + " " + kind + " " + id;
    }
  }

  /**
   * What has become of an entry.
   *
   * @param before null when it is new
   * @param after null when it is gone
   */
  record Kept(@Nullable Entry before, @Nullable Entry after) {

    /** Returns the entry after the change, or the entry that was removed. */
    public Entry latest() {
      return Objects.requireNonNull(after == null ? before : after);
    }
  }

  /** Is told what is kept. */
  @FunctionalInterface
  interface Follower {

    /** Takes what was changed at once. It must not wait for anything. */
    void changed(List<Kept> together);

    /** Takes a part of what this node has missed, which can contain only a part of a change. */
    default void caughtUp(List<Kept> part) {
      changed(part);
    }
  }

  /** What one change keeps. */
  interface Writing {

    /** Keeps an entry, in the place of one with the same id. */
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

    /** Removes an entry, which may not be there. */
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

  /** Tells a follower of what is kept of a kind: of all at once, and then of each change. */
  void follow(String kind, Follower follower);

  /**
   * Keeps something together with each change of the directory that is made here: what follows from
   * the change.
   */
  void alongWith(BiConsumer<Change, Writing> consequence);

  /**
   * Carries a change out, all of it or nothing, and returns when it will survive the end of the
   * process and the followers have been told. As a part of a change of the directory, on its
   * thread, it is kept together with that one, later.
   *
   * @param change says what is to be kept, on this thread; perhaps twice, see {@link
   *     io.starling.security.directory.Changes#call}
   * @throws RuntimeException what the change throws, or why it could not be kept
   */
  <T extends @Nullable Object> T change(Function<Writing, T> change);
}
