package io.starling.bridge.crossing;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One entry of a bridge in one direction, on one connection. */
public interface Crossing {

  /** Subscribes or registers; the future fails if the router refuses. */
  CompletableFuture<?> begin();

  /** Does periodic work; must not block. */
  default void poll() {}

  /** Unsubscribes if the entry must read its events again, and returns whether it has. */
  default boolean endIfSpent() {
    return false;
  }

  /** Returns how many events are sent and not acknowledged yet. */
  default int inFlight() {
    return 0;
  }

  /** Returns which event holds up the others and why; null if none does. */
  default @Nullable String blockage() {
    return null;
  }

  /** Returns why the receiving router refuses the entry's live events or calls, or null. */
  default @Nullable String refusal() {
    return null;
  }

  /** Gives up the event that holds up the others, and returns its description; null if none. */
  default @Nullable String skip() {
    return null;
  }

  /** Releases what it holds, after its subscription, registration or connection has ended. */
  default void close() {}
}
