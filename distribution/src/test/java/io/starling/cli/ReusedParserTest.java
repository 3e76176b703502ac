package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.launch.CommandLines;
import io.starling.distribution.cli.AllCommands;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A script parses many lines with one parser, unless the command has a group of options. */
@FullTier
class ReusedParserTest {
  private final CommandLine root = CommandLines.of(AllCommands.SET, Terminal.ofProcess());

  @Test
  void noCommandKeepsAnOptionOfAnEarlierLine() {
    root.setDefaultValueProvider(null); // The contexts of whoever runs the test must not matter.
    List<CommandSpec> commands = leaves(root).filter(it -> it.argGroups().isEmpty()).toList();

    assertThat(commands).hasSizeGreaterThan(200);
    for (CommandSpec command : commands) {
      command.parser().collectErrors(true);
      List<String> bare = List.of(command.qualifiedName().split(" ", -1));
      List<String> before = parsed(command, bare);
      List<String> full = new ArrayList<>(bare);
      command.args().stream().flatMap(ReusedParserTest::words).forEach(full::add);

      assertThat(parsed(command, full)).as("%s", full).isNotEqualTo(before);
      assertThat(parsed(command, bare)).as("%s", bare).isEqualTo(before);
    }
  }

  private static Stream<CommandSpec> leaves(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command.getCommandSpec())
        : command.getSubcommands().values().stream().distinct().flatMap(ReusedParserTest::leaves);
  }

  private List<String> parsed(CommandSpec command, List<String> line) {
    root.parseArgs(line.stream().skip(1).toArray(String[]::new));
    return command.args().stream().map(it -> it + "=" + it.<Object>getValue()).toList();
  }

  private static Stream<String> words(ArgSpec argument) {
    String value = argument.auxiliaryTypes()[0] == Duration.class ? "7s" : "7";
    if (argument.completionCandidates() != null) {
      value = argument.completionCandidates().iterator().next();
    }
    if (!(argument instanceof OptionSpec option)) {
      return Stream.of(value);
    }
    return Stream.of(option.longestName() + (option.arity().max() == 0 ? "" : "=" + value));
  }
}
