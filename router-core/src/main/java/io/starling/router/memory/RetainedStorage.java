package io.starling.router.memory;

import io.starling.router.port.Outlet.Failure;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Persists retained events across restarts.
 *
 * <p>Threads: safe for all; never waits for a disk.
 */
public interface RetainedStorage {

  /** Persists nothing. */
  RetainedStorage NONE =
      new RetainedStorage() {
        @Override
        public Collection<Uri> realms() {
          return List.of();
        }

        @Override
        public Consumer<Uri> open(Uri realm, RetainedEvents events, long now) {
          return topic -> {};
        }
      };

  /** Returns how often a realm of this name has been deleted, as far as this node knows. */
  default int incarnation(Uri realm) {
    return 0;
  }

  /** Returns the realms that had events when the node stopped. */
  Collection<Uri> realms();

  /**
   * Restores the events that a realm had when the node stopped.
   *
   * @param events receives them, and is later read for the changes to persist
   * @param now the current time
   * @return a listener to call with each changed topic
   */
  Consumer<Uri> open(Uri realm, RetainedEvents events, long now);

  /**
   * Writes the changes of a realm that were made so far, without the usual delay.
   *
   * @param then gets null when they are on disk, or the reason why they are not; on any thread
   * @return false if this storage has no disk for the realm; {@code then} is not called
   */
  default boolean whenStored(Uri realm, Consumer<@Nullable Failure> then) {
    return false;
  }
}
