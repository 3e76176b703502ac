package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.launch.CommandLines;
import io.starling.distribution.cli.AllCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Reads the commands that stand in the README, the pages and the help as the command line does. */
class PagesCommandsTest {
  /** A command in a block of code, as far as the shell passes it on. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "^(?: {4}|)(?:\\$ )?(?:bin/)?starling ((?:'[^']*'|\\$\\([^)]*\\)|[^'\n&|<>#])+)",
          Pattern.MULTILINE);

  private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\\$\\([^)]*\\)|[^\\s'])+");

  @Test
  void everyCommandOnThePagesIsOneThatThereIs() throws IOException {
    List<String> wrong = new ArrayList<>();
    CommandLine parser = CommandLines.of(AllCommands.SET, Terminal.ofProcess());
    int read = 0;
    for (Path page : pages()) {
      for (MatchResult command : COMMAND.matcher(Files.readString(page)).results().toList()) {
        String line = command.group(1).strip().replaceFirst(" {4,}.*", ""); // A remark.
        if (line.startsWith("[")) {
          continue; // The synopsis.
        }
        read++;
        try {
          parser.parseArgs(words(line));
        } catch (ParameterException e) {
          wrong.add(page.getFileName() + ": starling " + line + ": " + e.getMessage());
        }
      }
    }

    assertThat(wrong).isEmpty();
    assertThat(read).isGreaterThan(20);
  }

  @Test
  void everyExampleInTheHelpCallsItsOwnCommand() {
    CommandLine parser = CommandLines.of(AllCommands.SET, Terminal.ofProcess());
    List<CommandLine> withExamples =
        below(parser).filter(it -> it.getCommandSpec().usageMessage().footer().length > 0).toList();

    assertThat(withExamples).hasSizeGreaterThanOrEqualTo(8);
    for (CommandLine command : withExamples) {
      String example = command.getUsageMessage().lines().toList().getLast();
      assertThat(example).startsWith("  starling ");
      String[] line = words(example.substring("  starling ".length()));
      assertThat(parser.parseArgs(line).asCommandLineList().getLast()).isSameAs(command);
    }
  }

  private static Stream<CommandLine> below(CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .distinct()
        .flatMap(command -> Stream.concat(Stream.of(command), below(command)));
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(Path.of("../docs"))) {
      return Stream.concat(Stream.of(Path.of("../README.md")), docs)
          .filter(page -> page.toString().endsWith(".md"))
          .toList();
    }
  }

  private static String[] words(String line) {
    return WORD.matcher(line)
        .results()
        .map(word -> word.group().replace("'", "").replaceFirst("^(PID|\\$\\(.*\\))$", "1"))
        .toArray(String[]::new);
  }
}
