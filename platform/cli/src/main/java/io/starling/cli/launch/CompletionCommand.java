package io.starling.cli.launch;

import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code starling completion}. */
@Command(
    name = "completion",
    description = {
      "Prints the completion script for bash and zsh. To use it in this shell:",
      "",
      "  source <(starling completion)",
    })
final class CompletionCommand implements Callable<Integer> {
  private final CommandSet set;
  private final Terminal terminal;

  CompletionCommand(CommandSet set, Terminal terminal) {
    this.set = set;
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    CommandLine commands = CommandLines.of(set, terminal);
    // Picocli cannot derive a shell function's name from "-".
    Objects.requireNonNull(commands.getSubcommands().get("-"))
        .getCommandSpec()
        .usageMessage()
        .hidden(true);
    terminal.print(AutoComplete.bash("starling", commands).stripTrailing());
    return ExitCode.DONE;
  }
}
