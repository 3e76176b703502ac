package io.starling.distribution;

import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.cli.launch.CommandLines;
import io.starling.distribution.cli.AllCommands;
import io.starling.settings.ProcessText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code starling} command. */
public final class Starling {
  /** Set where the kernel runs a script by this class, and names the script first. */
  private static final String SCRIPT = "starling.script";

  private Starling() {}

  /** Runs the command and ends the process with its exit code. */
  public static void main(String[] arguments) {
    String[] line =
        Boolean.getBoolean(SCRIPT) ? Arrays.copyOfRange(arguments, 1, arguments.length) : arguments;
    Terminal terminal = Terminal.ofProcess();
    List<String> problems = undecodedInput(line);
    problems.forEach(terminal::complain);
    System.exit(
        problems.isEmpty() ? CommandLines.run(AllCommands.SET, terminal, line) : ExitCode.USAGE);
  }

  /** The messages quote no value, because any of them can be a secret. */
  private static List<String> undecodedInput(String[] line) {
    List<String> problems = new ArrayList<>();
    for (int i = 0; i < line.length; i++) {
      Optional<String> cause = ProcessText.problem(line[i]);
      if (cause.isPresent()) {
        problems.add("starling: cannot decode argument " + (i + 1) + ": " + cause.get());
      }
    }
    for (Map.Entry<String, String> variable : System.getenv().entrySet()) {
      if (variable.getKey().startsWith("STARLING_")) {
        ProcessText.problem(variable.getValue())
            .map(cause -> "starling: cannot decode " + variable.getKey() + ": " + cause)
            .ifPresent(problems::add);
      }
    }
    return problems;
  }
}
