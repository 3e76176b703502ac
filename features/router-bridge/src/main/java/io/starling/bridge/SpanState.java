package io.starling.bridge;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The health of a span at one moment.
 *
 * @param since when the connection was opened or lost
 * @param problem why it is down or blocked; null if it is open
 * @param refused the entries that a router refuses, with the reasons
 */
record SpanState(Kind kind, Instant since, @Nullable String problem, Map<String, String> refused) {

  /** The state in the status table. */
  enum Kind {
    OPEN,
    /** An entry does not work, or the local realm or user was deleted. */
    BLOCKED,
    DOWN;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
