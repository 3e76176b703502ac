package io.starling.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.starling.cli.Contexts;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.cli.launch.CommandLines;
import io.starling.distribution.cli.AllCommands;
import io.starling.documents.json.Json;
import io.starling.faulty.FaultyProvider;
import io.starling.testing.FullTier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code starling KIND check} for every kind and for the configuration, without a node. */
@FullTier
class CheckCommandTest {
  private record Run(int code, String out, String err) {}

  @TempDir private Path directory;

  static Stream<Arguments> kinds() {
    return Stream.concat(
        Stream.of(
            argumentSet("config", "config", "version: 1\n"),
            argumentSet("realm", "realm", "uri: a\n")),
        Site.PROVIDERS.stream()
            .filter(provider -> !(provider instanceof FaultyProvider))
            .flatMap(provider -> provider.kinds().stream())
            .map(kind -> argumentSet(kind.name(), kind.command(), kind.examples().getFirst())));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void acceptsSeveralFiles(String kind, String example) throws IOException {
    String unix = file("unix.yaml", example);
    String windows = file("windows.yaml", "\uFEFF" + example.replace("\n", "\r\n"));

    Run run = run(kind, "check", unix, windows);

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
    assertThat(run.out().lines()).containsExactly(unix + ": ok", windows + ": ok");
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void everyErrorHasItsFileAndLine(String kind, String example) throws IOException {
    String unknown = file("unknown.yaml", example + "descriptoin: 1\n");
    String syntax = file("syntax.json", "{\n\"name\": \"a\",\n\"b\": ]\n}");
    String list = file("list.yaml", "[]");
    String good = file("good.yaml", example);

    Run run = run(kind, "check", "--strict", unknown, syntax, list, good);

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.out()).isEqualTo(good + ": ok\n");
    assertThat(run.err())
        .contains(
            unknown + ":" + (example.lines().count() + 1) + ":", syntax + ":3:", list + ":1:");
    assertThat(run.err().lines().filter(line -> !line.startsWith("warning: ")))
        .allMatch(Pattern.compile("^\\Q" + directory + "\\E/[a-z.]+:\\d+:").asPredicate());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void printsOneJsonResultForEachFile(String kind, String example) throws IOException {
    String bad = file("bad.yaml", example + "descriptoin: 1\n");

    Run run = run(kind, "check", "--json", "--strict", bad, missing(), file("good.yaml", example));

    List<?> results = (List<?>) Json.read(run.out());
    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).isEmpty();
    assertThat(results).extracting("valid").containsExactly(false, false, true);
    assertThat(((List<?>) ((Map<?, ?>) results.getFirst()).get("errors")).getFirst())
        .extracting("file", "line")
        .containsExactly(bad, example.lines().count() + 1);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aMissingFileKeepsItsReleasedExitCode(String kind, String example) throws IOException {
    Run run = run(kind, "check", file("good.yaml", example), missing());

    assertThat(run.code()).isEqualTo(kind.equals("config") ? ExitCode.USAGE : ExitCode.FAILED);
    assertThat(run.err()).containsOnlyOnce(missing()).contains("no such file");
  }

  @Test
  void anErrorInAFolderOfSchemasNamesItsOwnFile() throws IOException {
    file("a.graphql", "type A {\n  a: Int\n}\n");
    String bad = file("b.graphql", "type B {\n  b: ]\n}\n");

    assertThat(run("graphql", "check", directory.toString()).err()).startsWith(bad + ":2: ");
  }

  @Test
  void aRealmFileIsCheckedWithItsDocuments() throws IOException {
    String file =
        file(
            "realms.yaml",
            """
            - {uri: a, is_prototype: true, groups: [{name: staff}]}
            - uri: b
              prototype_uri: a
              users:
              - {username: ann, groups: [staff]}
              - {username: bob, enabled: maybe}
              consumers: []
              contracts:
              - name: c
                procedures:
                  a.b:
                    title: T
                    kind: toy
            """);

    assertThat(run("realm", "check", file).err().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith(file + ":6:30: users[1].enabled: "),
            line -> assertThat(line).startsWith(file + ":13:15: contracts[0]."));
  }

  @Test
  void namesThatOnlyANodeCanKnowAreWarnings() throws IOException {
    String file =
        file(
            "more.yaml",
            """
            - {uri: a, prototype_uri: p, users: [{username: ann, groups: [staff]}]}
            - uri: a
              sources: [{usernames: bob, authmethod: ticket}]
              grants: [{roles: cy, permissions: wamp.call, uri: b}]
            """);
    Run run = run("realm", "check", file);

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
    assertThat(run.err().lines()).hasSize(5).allMatch(line -> line.startsWith("warning: " + file));
    assertThat(run("realm", "check", "--strict", file).code()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void aSchemaErrorNamesAnInvisibleCharacterAndNoParser() throws IOException {
    assertThat(run("graphql", "check", file("a.graphql", "type\u200B A {a: Int}")).err())
        .contains("U+200B")
        .doesNotContain("ANTLR");
  }

  private String missing() {
    return directory.resolve("missing.yaml").toString();
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private Run run(String... line) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false);
    int code =
        CommandLines.run(AllCommands.SET, terminal, new Contexts(directory.resolve("none")), line);
    return new Run(code, out.toString(UTF_8), err.toString(UTF_8));
  }
}
