package io.starling.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What every class must do that holds back a connection's input. However the connection ends, the
 * input is either delivered before the end, or counted as discarded.
 */
public abstract class HeldInputContract {

  /** What {@link #seen} reports for the end. */
  protected static final String END = "end";

  /** How a connection ends while its input is held. */
  public enum Ending {
    /** The socket closes. */
    CLOSE,
    /** The other side shuts its output down. */
    HALF_CLOSE,
    /** This node ends the connection, as it does when it stops. */
    STOP,
    /** Reading fails, for example after a reset. */
    ERROR
  }

  /** Lets these items arrive, and makes the holder keep them. Each is one ASCII letter. */
  protected abstract void hold(List<String> items);

  protected abstract void end(Ending ending);

  /** Removes the reason for the hold, and runs all work that is waiting. */
  protected abstract void proceed();

  /** Returns the held items that were handled, and {@link #END}, in their order. */
  protected abstract List<String> seen();

  /** Returns how often the holder has counted a loss. */
  protected abstract long discarded();

  /** Returns whether the holder promises to deliver its input after such an ending. */
  protected abstract boolean delivers(Ending ending);

  @Test
  void close() {
    check(Ending.CLOSE);
  }

  @Test
  void halfClose() {
    check(Ending.HALF_CLOSE);
  }

  @Test
  void stop() {
    check(Ending.STOP);
  }

  @Test
  void error() {
    check(Ending.ERROR);
  }

  private void check(Ending ending) {
    hold(List.of("a", "b"));
    assertEquals(List.of(), seen(), "the input is held");

    end(ending);
    proceed();

    assertEquals(delivers(ending) ? List.of("a", "b", END) : List.of(END), seen());
    assertEquals(delivers(ending) ? 0 : 1, discarded(), "counted losses");
  }
}
