package io.starling.cli;

import picocli.CommandLine.Command;

/** {@code starling diff}. */
@Command(
    name = "diff",
    description =
        "Prints the changes that 'apply' would make, without making them. Exits"
            + " with code 0 if there are none, and 1 otherwise.")
final class DiffCommand extends ApplyCommand {

  DiffCommand(Terminal terminal) {
    super(terminal);
  }

  @Override
  public Integer call() {
    return run(DIFF) ? ExitCode.FAILED : ExitCode.DONE;
  }
}
