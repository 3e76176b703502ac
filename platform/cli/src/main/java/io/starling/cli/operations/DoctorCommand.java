package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code starling doctor}. */
@Command(
    name = "doctor",
    description =
        "Lists inconsistencies in realms, and fails if there are any. An example is a user"
            + " in a deleted group. Concurrent changes on two nodes can cause them."
            + " To fix them, edit the objects. It also"
            + " shows the active alarms, which do not affect the exit code."
            + " With --json, they are warnings on standard error.")
public final class DoctorCommand implements Callable<Integer> {

  private final Terminal terminal;

  @Mixin private AdminOptions admin;

  DoctorCommand(Terminal terminal) {
    this.terminal = terminal;
    this.admin = new AdminOptions(terminal);
  }

  @Override
  public Integer call() {
    try (AdminOptions.Session session = admin.session()) {
      List<?> found = (List<?>) Objects.requireNonNull(session.call("doctor", List.of(), Map.of()));
      if (admin.isJson()) {
        admin.print(found);
      } else if (found.isEmpty()) {
        terminal.print("no inconsistencies found");
      } else {
        found.forEach(finding -> terminal.print(String.valueOf(finding)));
      }
      printAlarms(session);
      return found.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }
  }

  /** A user who may call only {@code starling.doctor} still gets its result. */
  private void printAlarms(AdminOptions.Session session) {
    try {
      List<?> alarms = AlarmTable.fetch(session);
      if (admin.isJson()) { // Scripts expect only the list of findings on standard output.
        alarms.forEach(alarm -> warn((Map<?, ?>) alarm));
      } else if (!alarms.isEmpty()) {
        terminal.print("");
        AlarmTable.print(admin, alarms);
      }
    } catch (CommandFailure failure) {
      terminal.complain(failure.getMessage() + "; alarms are not shown");
    }
  }

  private void warn(Map<?, ?> alarm) {
    String text = AlarmTable.describe(alarm.get("summary"), alarm.get("text"));
    terminal.complain("starling: warning: " + alarm.get("name") + ": " + text);
  }
}
