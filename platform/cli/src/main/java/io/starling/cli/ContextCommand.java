package io.starling.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling context}. */
@Command(
    name = "context",
    description = "Saves router addresses and logins for use with --context.")
public final class ContextCommand {
  private static final String NAME = "NAME";
  private static final String SECRET = "--secret";

  private final Terminal terminal;
  private final Contexts contexts;

  ContextCommand(Terminal terminal, Contexts contexts) {
    this.terminal = terminal;
    this.contexts = contexts;
  }

  @Command(
      name = "save",
      description =
          "Saves the given options as a context, replacing any context with the same name."
              + " Only you can read the file that stores it.")
  int save(
      @Mixin ConnectionOptions connection,
      @Option(names = "--realm", description = "The realm that client commands join.")
          @Nullable String realm,
      @Option(
              names = "--as-realm",
              paramLabel = "URI",
              description = "The realm that administration commands log in to.")
          @Nullable String adminRealm,
      @Parameters(paramLabel = NAME) String name) {
    Contexts.Saved saved = contexts.read();
    saved.all().put(name, connection.given());
    contexts.write(saved);
    return ExitCode.DONE;
  }

  @Command(
      name = "list",
      description = "Lists the contexts, and marks the default one with a star.")
  int list() {
    Contexts.Saved saved = contexts.read();
    List<Map<String, Object>> rows = new ArrayList<>();
    saved
        .all()
        .forEach(
            (name, options) -> {
              Map<String, Object> row = new LinkedHashMap<>();
              row.put("context", name.equals(saved.chosen()) ? name + " *" : name);
              for (String option : List.of("url", "authid", "realm")) {
                row.put(option, options.getOrDefault("--" + option, ""));
              }
              rows.add(row);
            });
    Table.of(terminal.width(), rows, "context", "url", "authid", "realm").forEach(terminal::print);
    return ExitCode.DONE;
  }

  @Command(
      name = "use",
      description = "Selects the default context. Without NAME, clears the selection.")
  int use(@Parameters(paramLabel = NAME, arity = "0..1") @Nullable String name) {
    Contexts.Saved saved = contexts.read();
    if (name != null) {
      saved.named(name);
    }
    contexts.write(new Contexts.Saved(saved.all(), name));
    return ExitCode.DONE;
  }

  @Command(
      name = "show",
      description =
          "Shows a context's options, except its secret. Without NAME, shows the default"
              + " context.")
  int show(@Parameters(paramLabel = NAME, arity = "0..1") @Nullable String name) {
    Contexts.Saved saved = contexts.read();
    String shown = name == null ? saved.chosen() : name;
    if (shown == null) {
      throw new CommandFailure(
          "starling: there is no current context; pass one of the names that 'starling context"
              + " list' shows");
    }
    List<List<String>> lines = new ArrayList<>();
    saved
        .named(shown)
        .forEach(
            (option, value) -> lines.add(List.of(option, option.equals(SECRET) ? "***" : value)));
    Table.aligned(lines).forEach(terminal::print);
    return ExitCode.DONE;
  }

  @Command(name = "remove", description = "Removes a context.")
  int remove(@Parameters(paramLabel = NAME) String name) {
    Contexts.Saved saved = contexts.read();
    saved.named(name);
    saved.all().remove(name);
    contexts.write(
        new Contexts.Saved(saved.all(), name.equals(saved.chosen()) ? null : saved.chosen()));
    return ExitCode.DONE;
  }
}
