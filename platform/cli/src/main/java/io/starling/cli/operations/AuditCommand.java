package io.starling.cli.operations;

import io.starling.administration.audit.AuditVerification;
import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling audit}. */
@Command(name = "audit", description = "Verifies the audit log.")
public final class AuditCommand {
  private final Terminal terminal;

  AuditCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(
      name = "verify",
      description =
          "Checks a local node's audit log for modified or deleted lines. The node can be"
              + " running or stopped. Save the printed line number and hash, so that you"
              + " can later detect lines removed from the end.")
  int verify(
      @Option(
              names = "--data-dir",
              paramLabel = "DIR",
              defaultValue = "data",
              description = "The node's data directory. Default: ${DEFAULT-VALUE}.")
          Path data) {
    Path directory = data.resolve("audit");
    AuditVerification found;
    try {
      found = AuditVerification.of(directory);
    } catch (IOException e) {
      throw new CommandFailure(
          "starling: " + directory + " cannot be read: " + FileTrouble.reason(e));
    }
    String last = found.lines() + " lines, the last is " + found.lastSeq() + " " + found.lastHash();
    if (found.problem() != null) {
      throw new CommandFailure(
          "starling: " + found.problem() + "; verified up to that point: " + last);
    }
    terminal.print("ok: " + last);
    return ExitCode.DONE;
  }
}
