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
 * @param needsAttention whether an alarm is due; not during the first attempt to connect
 */
record SpanState(
    Kind kind,
    Instant since,
    @Nullable String problem,
    Map<String, String> refused,
    boolean needsAttention) {

  /** The state in the status table. */
  enum Kind {
    OPEN,
    /** Connected, but durable events cannot cross. */
    BLOCKED,
    DOWN;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
