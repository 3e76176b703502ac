package io.starling.kit.rule;

import org.jspecify.annotations.Nullable;

/** Fills the outbox of one entry, whether or not the broker is reachable. */
interface EventSource {

  /** Returns why no events can be read; null if they can. */
  @Nullable String problem();

  /** Returns whether events that are published now will be read. */
  default boolean isReading() {
    return problem() == null;
  }

  void close();
}
