package io.starling.cli.tasks;

import static java.util.Objects.requireNonNull;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.GeneratedId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The one task, or the many tasks, that a command changes. */
final class TaskTargets {

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  @Parameters(index = "0", paramLabel = "REALM")
  private String realm = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ID",
      description = "One task. Without it, the options select the tasks.")
  private @Nullable String id;

  @Option(names = "--all", description = "Selects all tasks to which the command applies.")
  private @Nullable Boolean all;

  @Mixin private TaskFilter filter = new TaskFilter();

  /** Returns whether options select the tasks. Fails unless either they or an id are given. */
  boolean areMany() {
    if ((id == null) == filter.keywords("all", all).isEmpty()) {
      throw new ParameterException(
          requireNonNull(command).commandLine(),
          "give either a task's ID, or options that select tasks, such as --all or --procedure");
    }
    return id == null;
  }

  /** Returns the arguments of the procedures for one task. */
  List<Object> args() {
    return List.of(realm, GeneratedId.TASK.of(requireNonNull(id)));
  }

  /**
   * Calls a procedure for each page of the selected tasks, and prints the total.
   *
   * @param participle the name of the count in the procedure's result
   * @throws CommandFailure if tasks were skipped
   */
  int repairAll(AdminOptions admin, String procedure, String participle) {
    long total = 0;
    Map<Object, Long> skipped = new LinkedHashMap<>();
    try (AdminOptions.Session session = admin.session()) {
      Object next = null;
      do {
        Map<?, ?> page =
            TaskCommand.object(
                session.call(
                    procedure, List.of(realm), filter.keywords("all", all, "after", next)));
        total += count(page.get(participle));
        TaskCommand.object(page.get("skipped"))
            .forEach((reason, tasks) -> skipped.merge(reason, count(tasks), Long::sum));
        next = page.get("next");
      } while (next != null);
    }
    admin.print(Map.of(participle, total));
    if (!skipped.isEmpty()) {
      throw new CommandFailure(
          skipped.entrySet().stream()
              .map(reason -> "starling: skipped " + reason.getValue() + ": " + reason.getKey())
              .collect(Collectors.joining("\n")));
    }
    return ExitCode.DONE;
  }

  private static long count(@Nullable Object value) {
    return ((Number) requireNonNull(value)).longValue();
  }
}
