package io.starling.bench.load;

import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line. Each scenario prints its result as one line of JSON. */
@Command(
    name = "load-generator",
    description = "Measures a WAMP router or NATS under load.",
    subcommands = {
      Calls.class,
      Events.class,
      IdleSessions.class,
      Churn.class,
      Crowd.class,
      Audience.class,
      CommandLine.HelpCommand.class
    })
public final class LoadGenerator {

  private LoadGenerator() {}

  /** Exits with 0 if the scenario ran, 1 if it could not run, and 2 for invalid arguments. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new LoadGenerator())
        .registerConverter(Endpoint.class, Endpoint::parse)
        .setCaseInsensitiveEnumValuesAllowed(true)
        // Scripts put their defaults first, and a case's own options last.
        .setOverwrittenOptionsAllowed(true)
        .setExecutionExceptionHandler(
            (failure, command, _) -> {
              Throwable cause =
                  failure instanceof ExecutionException ? failure.getCause() : failure;
              command.getErr().println(command.getCommandName() + " failed: " + cause);
              return 1;
            });
  }
}
