package io.starling.cli.testing;

import io.starling.cli.Contexts;
import io.starling.cli.Terminal;
import io.starling.cli.launch.CommandLines;
import io.starling.cli.launch.CommandSet;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * What a command line did in this process.
 *
 * @param code the exit code
 */
public record CommandRun(int code, String out, String err) {
  /** None, whatever the user who runs the tests has saved. */
  public static final Contexts NO_CONTEXTS = new Contexts(Path.of("no-such-folder/contexts.json"));

  /** Runs one of the commands of the module {@code cli}. */
  public static CommandRun of(String... arguments) {
    return of(CommandSet.standard(), arguments);
  }

  public static CommandRun of(CommandSet commands, String... arguments) {
    return of(commands, NO_CONTEXTS, arguments);
  }

  public static CommandRun of(CommandSet commands, Contexts contexts, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int code =
        CommandLines.run(
            commands, new Terminal(printer(out), printer(err), false), contexts, arguments);
    return new CommandRun(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  private static PrintStream printer(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }
}
