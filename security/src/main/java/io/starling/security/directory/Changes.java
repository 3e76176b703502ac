package io.starling.security.directory;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes to a directory durably.
 *
 * <p>Threads: safe for all; may block, so never on an event loop.
 */
public interface Changes {

  /**
   * Applies a change, and blocks until it is durable and visible in the directory.
   *
   * @param change edits the given directory on this thread, and sees its own edits. It is retried
   *     after a conflict with another node's change
   * @throws RuntimeException if the change throws or cannot be stored; nothing has changed then
   */
  <T extends @Nullable Object> T call(Function<SecurityDirectory, T> change);

  /** Applies a change that has no result. */
  default void run(Consumer<SecurityDirectory> change) {
    call(
        directory -> {
          change.accept(directory);
          return true;
        });
  }

  /** Throws what {@link #call} would throw for a change with this result. Previews use it. */
  default void check(SecurityDirectory draft) {}

  /**
   * Throws what {@link #call} would throw if a change exceeded a quota, and keeps nothing.
   *
   * @param base a draft with the preview's earlier changes, which stays as it is
   * @param growth the bytes that those changes add to each realm; this adds the change's own
   */
  default void checkRoom(
      SecurityDirectory base, Map<String, Long> growth, Consumer<SecurityDirectory> change) {}

  /**
   * Deletes the stored events of a history on all nodes, including those that are offline. Inside
   * another change, both are committed together.
   *
   * @param counted the position up to which unread events were counted; may be empty
   * @param end the position after the last event; may be empty
   */
  default void deleteEvents(
      Uri realm, MatchPolicy match, Uri history, String counted, String end) {}

  /**
   * Records up to which position a history is about to be cleared, so that its readers can tell the
   * gap from expiry.
   */
  default void recordClearing(Uri realm, String history, String position) {}

  /**
   * Lists the last week's changes that lost to another node's concurrent change, one sentence each.
   */
  default List<String> overruled() {
    return List.of();
  }

  /** Returns whether a realm admits no one only because it was removed from the configuration. */
  default boolean isClosedByRemoval(Uri realm) {
    return false;
  }

  /** Returns whether a user is stored. A transient user appears in no realm document. */
  default boolean keeps(Uri realm, String username) {
    return true;
  }
}
