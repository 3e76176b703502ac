package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling log}. */
@Command(name = "log", description = "Shows and changes a running node's log levels.")
public final class LogCommand {

  @Command(name = "levels", description = "Lists the loggers that have their own level.")
  int levels(@Mixin AdminOptions admin) {
    return admin.run("log.levels", List.of());
  }

  @Command(
      name = "set",
      description =
          "Changes log levels until the next restart or reload, as in io.starling=debug."
              + " A logger name without a level resets that logger.")
  int set(
      @Mixin AdminOptions admin,
      @Parameters(
              paramLabel = "LOGGER=LEVEL",
              arity = "1..*",
              description = "A logger and its new level.")
          List<String> changes) {
    Map<String, @Nullable String> levels = new LinkedHashMap<>();
    for (String change : changes) {
      int equals = change.indexOf('=');
      levels.put(
          equals < 0 ? change : change.substring(0, equals),
          equals < 0 ? null : change.substring(equals + 1));
    }
    return admin.run("log.set_levels", List.of(levels));
  }
}
