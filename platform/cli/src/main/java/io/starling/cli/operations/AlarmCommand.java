package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code starling alarm}. */
@Command(name = "alarm", description = "Lists the active alarms of all nodes.")
public final class AlarmCommand {

  @Command(
      name = "list",
      description =
          "Lists the active alarms of all nodes, with when each was raised and what to do.")
  int list(@Mixin AdminOptions admin) {
    try (AdminOptions.Session session = admin.session()) {
      AlarmTable.print(admin, AlarmTable.fetch(session));
    }
    return ExitCode.DONE;
  }
}
