package io.starling.kit.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The current state of something that runs on this node. Only {@link Evidence} creates one. */
public final class Status {

  /** The detail of a job whose first attempt to reach its partner has not ended. */
  public static final String CONNECTING = "connecting";

  /** Only {@link #FLOWING} and {@link #IDLE} are healthy. */
  public enum State {
    /** It has work, and makes progress. */
    FLOWING,
    /** It has no work, and could take some. */
    IDLE,
    /** An administrator has paused it. */
    PAUSED,
    /** It cannot make progress, even if it keeps retrying. */
    BLOCKED;

    /** Returns the name that operators see. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Subject subject;
  private final State state;
  private final String detail;

  Status(Subject subject, State state, String detail) {
    this.subject = subject;
    this.state = state;
    this.detail = detail;
  }

  public Subject subject() {
    return subject;
  }

  public State state() {
    return state;
  }

  /** Returns why the job is blocked, without secrets; otherwise it can be empty. */
  public String detail() {
    return detail;
  }

  @Override
  public String toString() {
    return subject + " is " + state.label() + (detail.isEmpty() ? "" : ": " + detail);
  }

  /**
   * Returns an alarm for each blocked job, unless it is connecting for the first time.
   *
   * @param key returns the alarm's subject
   */
  public static Map<String, String> alarms(
      List<Status> statuses, Function<Subject, String> key, Function<Status, String> text) {
    Map<String, String> alarms = new TreeMap<>();
    for (Status status : statuses) {
      if (status.state == State.BLOCKED && !status.detail.equals(CONNECTING)) {
        alarms.put(key.apply(status.subject), text.apply(status));
      }
    }
    return alarms;
  }
}
