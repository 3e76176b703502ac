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

  /** Returns the store. Other threads may call only its thread-safe methods. */
  SessionStore store();

  /** Returns the store's node. */
  Host host();
}
