package io.starling.tasks.run;

import io.starling.tasks.state.Phase;
import java.util.Comparator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An operator's bulk action on tasks. The names are sent to other nodes. */
public enum Remedy {
  RETRY("retried", Phase.FAILED, Phase.CANCELED, Phase.WAITING),
  CANCEL("canceled", Phase.WAITING, Phase.RUNNING),
  DELETE("deleted", Phase.COMPLETED, Phase.FAILED, Phase.CANCELED);

  private final String participle;

  @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
  private final Set<Phase> phases;

  Remedy(String participle, Phase... phases) {
    this.participle = participle;
    this.phases = Set.of(phases);
  }

  /** Returns the word for a task that has had this remedy, which also names their count. */
  public String participle() {
    return participle;
  }

  /** Returns why this remedy does not apply to a task in a phase, or null if it does. */
  public @Nullable String refusal(Phase phase) {
    if (phases.contains(phase)) {
      return null;
    }
    return "a "
        + phase.label()
        + " task cannot be "
        + participle
        + (this == DELETE ? "; cancel it first" : "");
  }

  /** Canceled and delayed tasks have not failed, so a retry needs their state to be selected. */
  boolean takes(Phase phase, Selection selection) {
    return (this == RETRY && selection.state().isEmpty())
        ? phase == Phase.FAILED
        : phases.contains(phase);
  }

  /** Retried tasks keep their order. Canceling the oldest first would start the next ones. */
  Comparator<Cursor> order() {
    return this == RETRY ? Cursor.OLDEST_FIRST : Cursor.NEWEST_FIRST;
  }
}
