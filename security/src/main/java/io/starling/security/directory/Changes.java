package io.starling.security.directory;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Carries changes of a directory out, so that they last.
 *
 * <p>Threads: safe for all; may wait, so never on an event loop.
 */
public interface Changes {

  /**
   * Carries a change out, and waits until it will survive the end of this process; the directory
   * has it then.
   *
   * @param change edits the directory that it is given, on this thread, and reads there what it has
   *     edited. It is called again when another node has changed the same meanwhile
   * @throws RuntimeException what the change throws, or why it could not be kept; then nothing has
   *     changed
   */
  <T extends @Nullable Object> T call(Function<SecurityDirectory, T> change);

  /** Carries a change without a result out. */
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
   * Lists changes of the last week that do not hold since another node has changed the same at
   * once, one sentence each.
   */
  default List<String> overruled() {
    return List.of();
  }

  /** Returns whether a realm admits no one only because it was removed from the configuration. */
  default boolean isClosedByRemoval(Uri realm) {
    return false;
  }

  /** Returns whether a user outlives this process; otherwise no document of the realm has them. */
  default boolean keeps(Uri realm, String username) {
    return true;
  }
}
