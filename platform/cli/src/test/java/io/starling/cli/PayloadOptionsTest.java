package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.cli.launch.CommandLines;
import io.starling.cli.launch.CommandSet;
import io.starling.testing.FullTier;
import io.starling.wamp.message.ValuePayload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class PayloadOptionsTest {

  private static final CommandLine COMMANDS =
      CommandLines.of(CommandSet.standard(), Terminal.ofProcess());
  @TempDir private Path directory;

  private static ValuePayload payload(String command, String... arguments) {
    List<String> line = new ArrayList<>(List.of(command, "com.example.said"));
    line.addAll(Arrays.asList(arguments));
    CommandLine.ParseResult parsed = COMMANDS.parseArgs(line.toArray(String[]::new)).subcommand();
    PayloadOptions options =
        (PayloadOptions) parsed.commandSpec().mixins().get("payload").userObject();
    return options.payload();
  }

  @ParameterizedTest
  @ValueSource(strings = {"call", "publish"})
  void anAtSignIsPartOfTheText(String command) throws IOException {
    String word = "@" + Files.writeString(directory.resolve("private"), "of the user");

    assertThat(payload(command, word, "@@twice", "@", "--kwarg", "to=" + word))
        .isEqualTo(new ValuePayload(List.of(word, "@@twice", "@"), Map.of("to", word)));
    assertThat(payload(command, "--", word, "-1"))
        .isEqualTo(new ValuePayload(List.of(word, -1L), Map.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"call", "publish"})
  void aRestrictionIsNeverTakenForAnArgumentOrDropped(String command) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "{\"options\": {\"eligible\": []}}");

    assertThatThrownBy(() -> payload(command, "1", "--eligible-authid", "ada"))
        .isInstanceOf(ParameterException.class);
    assertThatThrownBy(() -> payload(command, "--payload-file", file.toString()))
        .isInstanceOf(ParameterException.class);
  }

  @Test
  void aFileHasTheFirstArguments() throws IOException {
    Path list = Files.writeString(directory.resolve("list"), "[1, \"@two\"]\n");
    Path both =
        Files.writeString(directory.resolve("both"), "{\"args\": [1], \"kwargs\": {\"a\": 1}}");

    assertThat(payload("call", "3", "--payload-file", list.toString()))
        .isEqualTo(new ValuePayload(List.of(1L, "@two", 3L), Map.of()));
    assertThat(payload("call", "--kwarg", "a=2", "--payload-file", both.toString()))
        .isEqualTo(new ValuePayload(List.of(1L), Map.of("a", 2L)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "null", "{\"arg\": [1]}", "{\"args\": 1}", "[1"})
  @FullTier
  void aFileWithSomethingElseIsRefused(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("wrong"), text);

    assertThatThrownBy(() -> payload("publish", "--payload-file", file.toString()))
        .isInstanceOf(ParameterException.class)
        .hasMessageContainingAll("--payload-file", file.toString(), "JSON");
  }
}
