package io.starling.tasks.state;

import java.util.Locale;

/** The state of a task as clients see it. Of two seen outcomes, the later constant wins. */
public enum Phase {
  WAITING,
  RUNNING,
  FAILED,
  CANCELED,
  COMPLETED;

  private final String label = name().toLowerCase(Locale.ROOT);

  /** Returns the phase with a label. */
  public static Phase of(String label) {
    for (Phase phase : values()) {
      if (phase.label.equals(label)) {
        return phase;
      }
    }
    throw new IllegalArgumentException(
        "state: expected waiting, running, completed, failed or canceled");
  }

  public String label() {
    return label;
  }

  public boolean isFinal() {
    return this != WAITING && this != RUNNING;
  }
}
