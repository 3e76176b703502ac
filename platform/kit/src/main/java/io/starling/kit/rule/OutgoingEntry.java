package io.starling.kit.rule;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** The events that a rule sends to its broker. */
public interface OutgoingEntry {

  /** What happens to an event that cannot be converted, or that the broker refuses. */
  enum OnFailure {
    RETRY,
    DROP;

    /** Returns an entry's choice, or the default if it has made none. */
    public static OnFailure of(@Nullable OnFailure chosen, boolean isDurable) {
      return chosen != null ? chosen : isDurable ? RETRY : DROP;
    }
  }

  Uri topic();

  MatchPolicy match();

  /** Returns whether the events come from a durable history. */
  boolean isDurable();

  OnFailure onFailure();

  /** Returns the topic that takes precedence over {@link #onFailure}; null if there is none. */
  @Nullable Uri deadLetter();

  /** Identifies a durable entry across edits. */
  default String key() {
    return match().wireName() + " " + topic();
  }
}
