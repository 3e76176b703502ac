package io.starling.kit.report;

import io.starling.kit.report.Status.State;
import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a job at one moment, and the rule that derives its {@link Status} from them.
 *
 * <pre>{@code
 * new Evidence().paused(rule.isPaused()).partner(broker).items(inFlight).statusOf(subject)
 * }</pre>
 *
 * <p>Operators see all strings, so they must not contain secrets. Not thread-safe.
 */
public final class Evidence {
  /** How long a partner can be silent, and how long due items can wait without progress. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** How long a completed item shows that a job works, although other items fail. */
  private static final Duration PROGRESS_KEPT = Duration.ofMinutes(1);

  private final Set<String> problems = new LinkedHashSet<>();
  private boolean isPaused;
  private boolean isConnecting;
  private boolean hasWork;
  private Duration sinceCompletion = PROGRESS_KEPT;
  private Duration longestWait = Duration.ZERO;
  private String waitReason = "";
  private @Nullable String failure;
  private String note = "";

  /** Starts with no facts. */
  public Evidence() {}

  /** Says whether an administrator has paused the job. */
  public Evidence paused(boolean byAdministrator) {
    isPaused = byAdministrator;
    return this;
  }

  /** Adds a partner. The job needs all of its partners. */
  public Evidence partner(Contact contact) {
    return connecting(contact.isAwaitingFirstAnswer()).obstacle(contact.problem());
  }

  /** Says whether the job has yet to open something that it needs. That raises no alarm. */
  public Evidence connecting(boolean isUnfinished) {
    isConnecting |= isUnfinished;
    return this;
  }

  /** Adds a part that works on its own, so that the progress of other parts cannot hide a stall. */
  public Evidence part(String label, Evidence part) {
    hasWork |= part.hasWork;
    String problem = part.problem();
    return problem == null || problem.equals(Status.CONNECTING)
        ? connecting(problem != null)
        : obstacle(label + ": " + problem);
  }

  /** Adds something that is known to stop the job or a part of it. Null adds nothing. */
  public Evidence obstacle(@Nullable String cause) {
    if (cause != null) {
      problems.add(cause);
    }
    return this;
  }

  /** Adds unfinished items. They can run for any time. */
  public Evidence items(long count) {
    hasWork |= count > 0;
    return this;
  }

  /** Adds the recent rate of completed items. */
  public Evidence rate(double perSecond) {
    return perSecond > 0 ? items(1).completed(Duration.ZERO) : this;
  }

  /** Adds a completed item. The latest one counts. */
  public Evidence completed(Duration ago) {
    if (ago.compareTo(sinceCompletion) < 0) {
      sinceCompletion = ago;
    }
    return this;
  }

  /**
   * Adds an item that is due. The oldest one counts. Omit items that wait only because running
   * items use all capacity.
   */
  public Evidence waiting(Duration age, String reason) {
    if (age.compareTo(longestWait) > 0) {
      longestWait = age;
      waitReason = reason;
    }
    return items(1);
  }

  /** Says why items are being retried, or null. That blocks the job unless other items complete. */
  public Evidence retrying(@Nullable String cause) {
    failure = cause;
    return this;
  }

  /** Sets the detail for a job that is not blocked. */
  public Evidence note(String text) {
    note = text;
    return this;
  }

  /** Returns the state that follows from the facts. */
  public State state() {
    if (isPaused) {
      return State.PAUSED;
    }
    if (problem() != null) {
      return State.BLOCKED;
    }
    return hasWork ? State.FLOWING : State.IDLE;
  }

  /** Returns why the job makes no progress, apart from a pause; null if nothing is wrong. */
  public @Nullable String problem() {
    if (!problems.isEmpty()) {
      return String.join("; ", problems);
    }
    if (failure != null && sinceCompletion.compareTo(PROGRESS_KEPT) >= 0) {
      return failure;
    }
    if (isConnecting) {
      return Status.CONNECTING;
    }
    return longestWait.compareTo(PATIENCE) >= 0 && sinceCompletion.compareTo(PATIENCE) >= 0
        ? "nothing has completed for " + DurationText.of(PATIENCE) + ": " + waitReason
        : null;
  }

  /** Returns the status that follows from the facts. */
  public Status statusOf(Subject subject) {
    String problem = problem();
    return new Status(subject, state(), isPaused || problem == null ? note : problem);
  }
}
