package io.starling.bridge;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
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

  /** Says what is wrong, as the predicate of a sentence about the bridge. */
  String describe() {
    return switch (kind()) {
      case DOWN -> "has been down since " + since() + ": " + problem();
      case BLOCKED ->
          "is blocked and retrying: "
              + problem()
              + ". Fix the cause, or drop a refused event with 'starling bridge skip'";
      case DETACHED -> "is blocked: " + problem();
      case OPEN ->
          refused().entrySet().stream()
              .map(each -> each.getKey() + ": " + each.getValue())
              .collect(
                  Collectors.joining("; ", "has topics or procedures that were refused: ", ""));
    };
  }

  /** The state in the status table. */
  enum Kind {
    OPEN,
    /** Connected, but durable events cannot cross. */
    BLOCKED,
    /** The local realm or user was deleted, so the span does not connect. */
    DETACHED,
    DOWN;

    String label() {
      return (this == DETACHED ? BLOCKED : this).name().toLowerCase(Locale.ROOT);
    }
  }
}
