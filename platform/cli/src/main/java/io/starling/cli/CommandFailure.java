package io.starling.cli;

/** A failure that its message explains in full. The exit code is 1. */
public final class CommandFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The message is printed unchanged. */
  public CommandFailure(String message) {
    super(message, null, false, false);
  }
}
