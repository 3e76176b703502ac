package io.starling.distribution.cli;

import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.kit.CodeLocation;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling init}. */
@Command(
    name = "init",
    description =
        "Creates a project with a React page and a service. Never overwrites a file. Run the"
            + " project with 'npm start'.")
final class InitCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Parameters(paramLabel = "FOLDER", description = "The project's folder, which can already exist.")
  private Path folder = Path.of("");

  @Option(
      names = "--language",
      paramLabel = "LANGUAGE",
      description = "The service's language: typescript, python or java. Default: typescript.")
  private Starter.Language language = Starter.Language.TYPESCRIPT;

  @Option(
      names = "--postgres",
      description = "Adds a PostgreSQL table with an outbox, a live list and a retried task.")
  private boolean postgres;

  @Option(
      names = "--accounts",
      description = "Adds sign-up, login, password reset and account deletion. Implies --postgres.")
  private boolean accounts;

  InitCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    Path home = CodeLocation.of(InitCommand.class).resolve("../..").normalize();
    try {
      Starter starter = new Starter(home, language, variant());
      starter.writeTo(folder);
      if (starter.includesProgram()) {
        terminal.print(
            "The project's folder "
                + Starter.PROGRAM
                + " contains Starling for Linux. On another"
                + " system, install Starling, and set STARLING_HOME in the project's file .env.");
      }
    } catch (IOException e) {
      throw new CommandFailure("starling: cannot create the project: " + FileTrouble.withFile(e));
    }
    String path = folder.toString();
    String quoted = path.matches("[\\w./-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
    terminal.print(
        variant() == Starter.Variant.POSTGRES
            ? "Created the project. Add DATABASE_URL=postgresql://... to its file .env, and run:"
            : "Created the project. To install and start it, run:");
    terminal.print("  cd " + quoted + " && npm start");
    return ExitCode.DONE;
  }

  private Starter.Variant variant() {
    if (accounts) {
      return Starter.Variant.ACCOUNTS;
    }
    return postgres ? Starter.Variant.POSTGRES : Starter.Variant.PLAIN;
  }
}
