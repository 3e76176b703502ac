package io.starling.distribution.arguments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.cli.Terminal;
import io.starling.cli.launch.CommandLines;
import io.starling.distribution.cli.AllCommands;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The checks of {@link ConventionsTest} for commands. They parse lines, and run nothing. */
final class CommandConventions {

  private static final Set<String> ID_LABELS =
      Set.of("ID", "LOGIN", "PUBLICATION", "REGISTRATION", "SESSION", "SUBSCRIPTION");

  private final CommandLine root = CommandLines.of(AllCommands.SET, Terminal.ofProcess());

  private static Stream<CommandSpec> below(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().distinct().flatMap(CommandConventions::below));
  }

  private static String nameOf(CommandSpec command) {
    return command.qualifiedName().substring("starling ".length());
  }

  private List<CommandSpec> taking(Set<String> labels) {
    return below(root)
        .filter(it -> it.args().stream().map(ArgSpec::paramLabel).anyMatch(labels::contains))
        .toList();
  }

  /** Returns the commands that have an id among their arguments or options. */
  List<String> takingIds() {
    return taking(ID_LABELS).stream().map(CommandConventions::nameOf).toList();
  }

  /** Returns the commands named {@code list} that lack {@code --limit} or {@code --after}. */
  List<String> listsWithoutPages() {
    return below(root)
        .filter(it -> it.name().equals("list"))
        .filter(it -> it.findOption("--limit") == null || it.findOption("--after") == null)
        .map(CommandConventions::nameOf)
        .toList();
  }

  void checkRealmOption() {
    assertThat(values("export --realm a --realm=b")).containsExactly("a", "b");
    assertThat(values("user get --realm a -- --realm")).containsExactly("a", "--realm");
    for (String options :
        List.of("--realm a --realm b", "--realm --json a b", "a b --realm", "a b --realm c")) {
      assertThatThrownBy(() -> values("user delete " + options))
          .isInstanceOf(CommandLine.ParameterException.class);
    }

    assertThat(taking(Set.of("REALM")))
        .hasSizeGreaterThan(100)
        .allSatisfy(
            command -> {
              assertThat(command.findOption("--realm")).as(nameOf(command)).isNotNull();
              List<PositionalParamSpec> arguments = command.positionalParameters();
              if (arguments.stream().anyMatch(it -> it.paramLabel().equals("REALM"))) {
                command.parser().collectErrors(true); // The other arguments need not be valid.
                String others = " 1".repeat(arguments.size() - 1);
                assertThat(values(nameOf(command) + others + " --realm shop"))
                    .as(nameOf(command))
                    .startsWith("shop")
                    .isEqualTo(values(nameOf(command) + " shop" + others));
              }
            });
  }

  private List<String> values(String line) {
    CommandLine called = root.parseArgs(line.split(" ")).asCommandLineList().getLast();
    return called.getCommandSpec().positionalParameters().stream()
        .flatMap(it -> it.originalStringValues().stream())
        .toList();
  }
}
