package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.ExitCode;
import io.starling.cli.PageOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code starling alarm}. */
@Command(name = "alarm", description = "Lists the active alarms of all nodes.")
public final class AlarmCommand {

  @Command(
      name = "list",
      description =
          "Lists the active alarms of all nodes, with when each was raised and what to do.")
  int list(@Mixin AdminOptions admin, @Mixin PageOptions page) {
    try (AdminOptions.Session session = admin.session()) {
      AlarmTable.print(admin, AlarmTable.fetch(session, page.onePage()));
    }
    return ExitCode.DONE;
  }
}
