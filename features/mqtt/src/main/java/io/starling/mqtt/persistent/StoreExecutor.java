package io.starling.mqtt.persistent;

import java.util.function.Consumer;

/**
 * Runs commands in the turns of a session store, in the order in which they are submitted.
 *
 * <p>Threads: safe for all.
 */
public interface StoreExecutor {

  /** Submits a command. It does not block. */
  void execute(Consumer<SessionStore> command);

  /** Returns the store, for those of its methods that are safe for all threads. */
  SessionStore store();

  /** Returns the store's node. */
  Host host();
}
