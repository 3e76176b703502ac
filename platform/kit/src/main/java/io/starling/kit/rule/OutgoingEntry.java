package io.starling.kit.rule;

import io.starling.kit.history.Durability;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The events that a rule sends to its broker. */
public interface OutgoingEntry {

  /** What happens to an event that cannot be converted, or that the broker refuses. */
  enum OnFailure {
    RETRY,
    DROP
  }

  Uri topic();

  MatchPolicy match();

  Durability durability();

  /** Returns whether the events come from a durable history. */
  default boolean isDurable() {
    return durability().isDurable();
  }

  /** Returns null if the document leaves {@link #onFailure} to the default. */
  @Nullable OnFailure chosenOnFailure();

  default OnFailure onFailure() {
    OnFailure usual = isDurable() ? OnFailure.RETRY : OnFailure.DROP;
    return Objects.requireNonNullElse(chosenOnFailure(), usual);
  }

  /** Returns the topic that takes precedence over {@link #onFailure}; null if there is none. */
  @Nullable Uri deadLetter();

  /** Identifies the entry's topics; see {@link BrokerRule#key}. */
  default String key() {
    return match().wireName() + " " + topic();
  }
}
