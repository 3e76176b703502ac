package io.starling.cli;

/** The exit codes of the command. */
public final class ExitCode {
  /** Success. */
  public static final int DONE = 0;

  /** Failure. */
  public static final int FAILED = 1;

  /** The command line or the configuration is wrong. */
  public static final int USAGE = 2;

  private ExitCode() {}
}
