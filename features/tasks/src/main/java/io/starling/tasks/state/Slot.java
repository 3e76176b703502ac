package io.starling.tasks.state;

import java.util.List;

/**
 * Names a part of a task: one of the constants, an outcome, or a run's output items from {@code
 * first} up to {@code end}, exclusive. Runs are positive.
 */
public record Slot(long run, int first, int end) {

  /** For an update that changes only the state. */
  public static final Slot NONE = new Slot(0, 0, 0);

  /** Holds an {@link Input}. */
  public static final Slot INPUT = new Slot(-1, 0, 0);

  /** Holds the worker's value, and the {@link Lineage} of the output that it covers. */
  public static final Slot CHECKPOINT = new Slot(-2, 0, 0);

  private static final long OUTCOME = -3;

  /** Holds how the latest attempt has failed. It is stored as an outcome that never wins. */
  public static final Slot LAST_ERROR = ofOutcome(0);

  private static final List<Slot> CONSTANTS = List.of(NONE, INPUT, CHECKPOINT);

  /** Holds the error's URI, which is empty for a result, and the payload. */
  static Slot ofOutcome(int id) {
    return new Slot(OUTCOME, id, id);
  }

  boolean covers(Slot other) {
    return run == other.run && first <= other.first && other.end <= end;
  }

  List<?> toValues() {
    return List.of(run, first, end);
  }

  static Slot from(Fields in) {
    long run = in.number();
    return run > 0 || run == OUTCOME
        ? new Slot(run, in.count(), in.count())
        : CONSTANTS.get((int) -run);
  }
}
