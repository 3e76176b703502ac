package io.starling.cli.apply;

import io.starling.cli.CommandHelp;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import picocli.CommandLine.Command;

/** {@code starling diff}. */
@Command(
    name = "diff",
    description =
        "Prints the changes that 'apply' would make. Changes nothing. Exits with code 0 if"
            + " there are none, and 1 otherwise.",
    footer = CommandHelp.EXAMPLE + "starling diff shop.yaml")
public final class DiffCommand extends ApplyCommand {

  DiffCommand(Terminal terminal) {
    super(terminal);
  }

  @Override
  public Integer call() {
    return run(DIFF) ? ExitCode.FAILED : ExitCode.DONE;
  }
}
