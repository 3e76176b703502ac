package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.launch.CommandLines;
import io.starling.distribution.cli.AllCommands;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Compares the tables of {@code docs/cli.md} with the help of the commands. After a wanted change,
 * {@code -Dpage=write} writes them.
 */
class CliPageTest {
  private static final Path PAGE = Path.of("../docs/cli.md");
  private static final String HEAD = "| command | purpose |\n|---|---|\n";

  /** Commands that call procedures of administration, but for {@code config reload}. */
  private static final Set<String> ADMINISTRATION =
      new LinkedHashSet<>(
          List.of(
              "status",
              "top",
              "alarm",
              "why",
              "trace",
              "listener",
              "realm",
              "user",
              "group",
              "grant",
              "source",
              "history",
              "retained",
              "consumer",
              "task",
              "mqtt",
              "connector",
              "webhook",
              "ticket",
              "key",
              "api",
              "graphql",
              "contract",
              "validation",
              "policy",
              "openid",
              "tool",
              "kafka",
              "postgres",
              "rabbitmq",
              "mqtt-bridge",
              "bridge",
              "session",
              "registration",
              "subscription",
              "apply",
              "diff",
              "export",
              "cluster",
              "doctor",
              "report",
              "log",
              "audit",
              "backup"));

  private static final String RELOAD = "config reload";
  private static final Set<String> WITHOUT_A_NODE =
      Set.of(
          "user secret",
          "api test",
          "audit verify",
          "backup load",
          "connector import",
          "contract diff",
          "openid import",
          "postgres schema",
          "mqtt import");

  /** These run as ordinary clients, although their groups are administrative. */
  private static final Set<String> CLIENTS = Set.of("contract mock", "task start");

  /** A row of the page about administration, with the command in its third cell. */
  private static final Pattern PROCEDURE =
      Pattern.compile(
          "^\\| `starling\\.[^|]*\\| .* \\| (`[a-z -]+`(?:, `[a-z -]+`)*) \\| .*\\|$",
          Pattern.MULTILINE);

  private final Map<String, CommandSpec> commands = commands();

  @Test
  void theTablesAreTheHelpOfTheCommands() throws IOException {
    String page = Files.readString(PAGE);
    Set<String> connection = names(spec("subscribe"));
    connection.retainAll(names(spec("bench connect")));
    String wanted = with(page, "connection", options(spec("subscribe"), connection));
    wanted = with(wanted, "commands", rows(false));
    wanted = with(wanted, "administration", rows(true));
    wanted = with(wanted, "documents", documentRows());
    Set<String> administrators = names(spec("user delete"));
    administrators.removeAll(connection);
    administrators.remove("--help");
    wanted = with(wanted, "administrators", options(spec("grant list"), administrators));

    if ("write".equals(System.getProperty("page"))) {
      Files.writeString(PAGE, wanted);
    }

    assertThat(page).isEqualTo(wanted);
  }

  @Test
  void everyCommandStandsBesideItsProcedure() throws IOException {
    Set<String> beside =
        PROCEDURE
            .matcher(Files.readString(Path.of("../docs/procedures.md")))
            .results()
            .flatMap(row -> Stream.of(row.group(1).split(", ")))
            .map(command -> command.replace("`", ""))
            .collect(Collectors.toCollection(TreeSet::new));
    beside.removeIf(command -> documentsOf(spec(command)).isPresent());
    Set<String> wanted = new TreeSet<>(commands.keySet());
    wanted.removeIf(
        command ->
            !isAdministration(command)
                || documentsOf(spec(command)).isPresent()
                || WITHOUT_A_NODE.contains(command)
                || CLIENTS.contains(command)
                || (command.endsWith(" check") && spec(command).findOption("--url") == null));

    assertThat(beside).isEqualTo(wanted);
  }

  private static String with(String page, String region, String table) {
    String begin = "<!-- begin: " + region + " -->\n";
    return page.substring(0, page.indexOf(begin) + begin.length())
        + table
        + page.substring(page.indexOf("<!-- end: " + region + " -->"));
  }

  private static String options(CommandSpec command, Set<String> wanted) {
    StringBuilder table = new StringBuilder("| option | meaning |\n|---|---|\n");
    for (OptionSpec option : command.options()) {
      if (wanted.contains(option.longestName())) {
        table.append("| `").append(named(option)).append("` | ").append(meaning(option));
        table.append(" |\n");
      }
    }
    return table.toString();
  }

  private String rows(boolean administration) {
    StringBuilder table = new StringBuilder(HEAD);
    commands.forEach(
        (name, command) -> {
          if (administration == isAdministration(name) && !isStandard(command)) {
            table.append(row(name, command));
          }
        });
    return table.toString();
  }

  /** Returns one row for each kind of document, in place of its standard subcommands. */
  private String documentRows() {
    StringBuilder table = new StringBuilder("| command | arguments of `delete` | `pause` |\n");
    table.append("|---|---|---|\n");
    commands.forEach(
        (name, command) -> {
          if (command.name().equals("delete") && documentsOf(command).isPresent()) {
            String kind = command.parent().name();
            String pause = commands.containsKey(kind + " pause") ? "yes" : "no";
            table.append(
                "| `starling %s` | `%s` | %s |\n"
                    .formatted(kind, parameters(command).strip(), pause));
          }
        });
    return table.toString();
  }

  /** Returns the parent of a subcommand that every kind of document has. */
  private static Optional<DocumentCommand> documentsOf(CommandSpec command) {
    return command.parent().userObject() instanceof DocumentCommand documents
            && documents.verbs().containsKey(command.name())
        ? Optional.of(documents)
        : Optional.empty();
  }

  /** Whether a subcommand of a document has neither its own help text nor its own method. */
  private static boolean isStandard(CommandSpec command) {
    return documentsOf(command)
        .filter(documents -> !documents.descriptions().containsKey(command.name()))
        .filter(_ -> !(command.userObject() instanceof Method))
        .isPresent();
  }

  private static boolean isAdministration(String command) {
    return command.equals(RELOAD) || ADMINISTRATION.contains(command.split(" ")[0]);
  }

  private static String row(String name, CommandSpec command) {
    String purpose = cell(String.join(" ", command.usageMessage().description()));
    return "| `starling %s%s` | %s |\n".formatted(name, parameters(command), purpose);
  }

  private static String parameters(CommandSpec command) {
    return command.positionalParameters().stream()
        .map(
            parameter ->
                parameter.arity().min() == 0
                    ? " [" + parameter.paramLabel() + "]"
                    : " " + parameter.paramLabel())
        .collect(Collectors.joining());
  }

  private static String named(OptionSpec option) {
    return option.longestName()
        + (option.arity().max() > 0 ? " " + option.paramLabel().replace("|", "\\|") : "");
  }

  private static String meaning(OptionSpec option) {
    String text = String.join(" ", option.description());
    if (option.completionCandidates() != null) {
      text =
          text.replace(
              "${COMPLETION-CANDIDATES}", String.join(", ", option.completionCandidates()));
    }
    return cell(text.replace("${DEFAULT-VALUE}", String.valueOf(defaultOf(option))));
  }

  /** As it is written, whatever the environment says. */
  private static @Nullable String defaultOf(OptionSpec option) {
    String written =
        option.userObject() instanceof AnnotatedElement declared
            ? Objects.requireNonNull(declared.getAnnotation(CommandLine.Option.class))
                .defaultValue()
            : option.defaultValue();
    String otherwise = written == null ? null : Defaults.withoutVariable(written);
    return otherwise == null ? written : otherwise;
  }

  private static String cell(String text) {
    return text.replaceAll("%n|\\s+", " ").replace("|", "\\|").replace("<", "&lt;");
  }

  private static Set<String> names(CommandSpec command) {
    return command.options().stream()
        .map(OptionSpec::longestName)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private CommandSpec spec(String command) {
    return Objects.requireNonNull(commands.get(command));
  }

  /** All that do something, by their names. */
  private static Map<String, CommandSpec> commands() {
    Map<String, CommandSpec> found = new LinkedHashMap<>();
    collect(
        "",
        CommandLines.of(AllCommands.SET, Terminal.ofProcess()).getSubcommands().values(),
        found);
    return found;
  }

  private static void collect(
      String parent, Collection<CommandLine> commands, Map<String, CommandSpec> found) {
    for (CommandLine command : commands) {
      String name = parent + command.getCommandName();
      if (command.getSubcommands().isEmpty()) {
        found.put(name, command.getCommandSpec());
      }
      collect(name + " ", command.getSubcommands().values(), found);
    }
  }
}
