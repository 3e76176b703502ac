package io.starling.kit.report;

import java.util.Locale;

/**
 * The current state of something that runs on this node.
 *
 * @param detail why it is blocked, without secrets; otherwise it can be empty
 */
public record Status(Subject subject, State state, String detail) {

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
}
