package io.starling.events;

import io.starling.wamp.uri.Uri;

/**
 * What the rest of a node knows of its durable histories.
 *
 * <p>Threads: safe for all; never waits.
 */
public interface HistoryContext {

  /** For histories by themselves. */
  HistoryContext NONE = new HistoryContext() {};

  /** Returns how often a realm of this name was removed. */
  default int incarnation(Uri realm) {
    return 0;
  }
}
