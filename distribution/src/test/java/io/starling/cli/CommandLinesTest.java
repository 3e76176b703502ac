package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.launch.CommandLines;
import io.starling.cli.testing.CommandRun;
import io.starling.distribution.cli.AllCommands;
import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

@FullTier
class CommandLinesTest {
  @Test
  void withoutArgumentsHelpIsPrinted() {
    CommandRun run = CommandRun.of(AllCommands.SET);

    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    assertThat(run.out()).contains("Usage: starling", "start", "subscribe");
    assertThat(run.err()).isEmpty();
  }

  static Stream<String> commands() {
    return CommandLines.of(AllCommands.SET, Terminal.ofProcess())
        .getSubcommands()
        .keySet()
        .stream();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandHasHelp(String command) {
    CommandRun run = CommandRun.of(AllCommands.SET, command, "--help");

    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    assertThat(run.out()).contains("Usage: starling " + command);
  }

  @Test
  void helpGivesEachCommandOneShortLine() {
    String help = CommandRun.of(AllCommands.SET, "--help").out();

    assertThat(help.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    assertThat(commands())
        .allSatisfy(name -> assertThat(help).containsPattern("\n  " + name + " +[A-Z].*\\.\n"));
    assertThat(help).contains("Run nodes:\n  start ");
    assertThat(CommandRun.of(AllCommands.SET, "user", "--help").out())
        .contains("Creates a user.")
        .doesNotContain("Run nodes:");
  }

  @ParameterizedTest
  @CsvSource({
    "user, add, create",
    "realm, create, add",
    "context, remove, delete",
    "policy, delete, remove",
    "mqtt session, delete, remove"
  })
  void synonymsCallTheSameCommand(String parent, String verb, String alias) {
    CommandRun run = CommandRun.of(AllCommands.SET, (parent + " " + alias).split(" "));

    assertThat(run.err()).contains("Missing required parameter", parent + " " + verb + " --help");
  }

  @ParameterizedTest
  @CsvSource({
    "usre list --secret hunter2, usre",
    "user lsit realm1 --secret hunter2, lsit",
    "user lsit realm1 --secret=hunter2, lsit",
    "--secret hunter2 user list realm1, --secret",
    "--secret=hunter2 user list realm1, --secret",
    "-secret=hunter2 user list realm1, -secret",
    "user list realm1 --secrte hunter2, --secrte",
    "user list realm1 --secrte=hunter2, --secrte",
    "user list realm1 --authid --secret=hunter2, --authid",
    "user list realm1 --secret -hunter2, --secret",
    "user list realm1 --secret hunter2 --secret hunter2, --secret",
    "user add realm1 ann --password hunter2, --password",
    "version ws://ann:hunter2@127.0.0.1/ws, 127.0.0.1"
  })
  void aUsageErrorNamesTheMistakeButNoSecret(String line, String mistake) {
    CommandRun run = CommandRun.of(AllCommands.SET, line.split(" "));

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.out() + run.err()).contains(mistake).doesNotContain("hunter2");
  }

  @Test
  void variablesMayEndWithACarriageReturn() {
    OptionSpec written = OptionSpec.builder("--url").defaultValue("ws://127.0.0.1/ws\r").build();
    OptionSpec usual = OptionSpec.builder("--url").defaultValue("ws://127.0.0.1/ws").build();

    assertThat(Defaults.withoutReturn(written)).isEqualTo("ws://127.0.0.1/ws");
    assertThat(Defaults.withoutReturn(usual)).as("the default as it is").isNull();
  }

  /** So do shells with {@code ${NAME:-default}}, and files of containers often set such ones. */
  @Test
  void anEmptyVariableCountsAsNone() {
    assertThat(Defaults.withoutVariable("${env:STARLING_URL:-ws://127.0.0.1/ws}"))
        .isEqualTo("ws://127.0.0.1/ws");
    assertThat(Defaults.withoutVariable("${env:STARLING_AUTHID}"))
        .isEqualTo(CommandLine.Option.NULL_VALUE);
    assertThat(Defaults.withoutVariable("")).as("no variable").isNull();
  }

  @Test
  void helpOnlyRefersToConnectionOptions() {
    assertThat(CommandRun.of(AllCommands.SET, "user", "add", "--help").out())
        .contains("[CONNECTION OPTIONS]", "starling help connection", "--password-file", "--json")
        .contains("The realm's URI.", "The name of the user.")
        .doesNotContain("--authid", "--as-realm");
    assertThat(CommandRun.of(AllCommands.SET, "help", "connection").out())
        .contains("--authid", "--as-realm", "ws://127.0.0.1:18080/ws")
        .doesNotContain("--json");
    assertThat(CommandRun.of(AllCommands.SET, "start", "--help").out())
        .contains("listeners.http.bind")
        .doesNotContainIgnoringCase("connection options");
  }

  @Test
  void helpIsACommandToo() {
    assertThat(CommandRun.of(AllCommands.SET, "help").out())
        .isEqualTo(CommandRun.of(AllCommands.SET, "--help").out());
    assertThat(CommandRun.of(AllCommands.SET, "help", "user", "add").out())
        .isEqualTo(CommandRun.of(AllCommands.SET, "user", "add", "--help").out())
        .contains("Usage: starling user add");
  }

  @Test
  void theCommandThatWasMeantIsSuggested() {
    assertThat(CommandRun.of(AllCommands.SET, "strat").err()).contains("did you mean 'start'?");
    assertThat(CommandRun.of(AllCommands.SET, "user", "ad").err()).contains("did you mean 'add'?");
  }

  @Test
  void everyOptionAndArgumentIsExplained() {
    assertThat(unexplained(CommandLines.of(AllCommands.SET, Terminal.ofProcess()))).isEmpty();
  }

  private static Stream<String> unexplained(CommandLine command) {
    Stream<String> options =
        command.getCommandSpec().options().stream()
            .filter(option -> option.description().length == 0)
            .map(OptionSpec::longestName);
    Stream<String> arguments =
        command.getHelp().parameterList().lines().filter(line -> !line.strip().contains(" "));
    return Stream.concat(
        Stream.concat(options, arguments)
            .map(name -> command.getCommandSpec().qualifiedName() + " " + name.strip()),
        command.getSubcommands().values().stream().flatMap(CommandLinesTest::unexplained));
  }

  @Test
  void versionIsThatOfTheBuild() {
    assertThat(CommandRun.of(AllCommands.SET, "version").out())
        .matches("starling \\d+\\.\\d+\\S* \\(Java 25.*\\)\n");
    assertThat(CommandRun.of(AllCommands.SET, "--version").out())
        .isEqualTo(CommandRun.of(AllCommands.SET, "version").out());
  }

  @Test
  void completionScriptKnowsTheCommands() {
    CommandRun run = CommandRun.of(AllCommands.SET, "completion");

    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    assertThat(run.out())
        .contains("complete ", "subscribe", "--ready-file", "--authid", "--as-realm");
  }

  static Stream<Arguments> wrongLines() {
    return Stream.of(
        wrong("Unknown option: '--nonsense'", "start", "--nonsense"),
        wrong("Unknown command: 'nonsense'", "nonsense"),
        wrong("Unknown command: 'nonsense'", "user", "nonsense", "realm1"),
        wrong("Unmatched argument: 'nonsense'", "version", "nonsense"),
        wrong("Missing required parameter", "call"),
        wrong("Missing required subcommand\n  check ", "config"),
        wrong("argument 1: '[1' is not JSON", "call", "com.example.add", "[1"),
        wrong(
            "--kwarg: 'x' does not have the form NAME=JSON",
            "call",
            "com.example.add",
            "--kwarg",
            "x"),
        wrong("--kwargs: '[1]' is not a JSON object", "publish", "com.t", "--kwargs", "[1]"),
        wrong("'3' is not a duration", "call", "com.example.add", "--timeout", "3"),
        wrong(
            "'magic' is not one of anonymous, ticket, password, wampcra, wamp-scram, cryptosign",
            "call",
            "com.example.add",
            "--authmethod",
            "magic"),
        wrong("needs --authid", "call", "com.example.add", "--authmethod", "ticket"),
        wrong(
            "needs --secret-file or --secret",
            "call",
            "com.example.add",
            "--authmethod=ticket",
            "--authid=joe"),
        wrong("cannot read the secret", secretOf("no-such-file")),
        wrong("--exec=COMMAND", "register", "com.example.add"),
        wrong("mutually exclusive", "register", "com.example.add", "--echo", "--exec", "cat"),
        wrong("Invalid value for option '--serializer'", "call", "a.b", "--serializer", "xml"));
  }

  private static String[] secretOf(String file) {
    return new String[] {
      "call", "a.b", "--authmethod=ticket", "--authid=joe", "--secret-file=" + file
    };
  }

  private static Arguments wrong(String message, String... line) {
    return Arguments.of(message, line);
  }

  @ParameterizedTest
  @MethodSource("wrongLines")
  void wrongCommandLinesAreRefused(String message, String[] line) {
    CommandRun run = CommandRun.of(AllCommands.SET, line);

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).startsWith("starling: ").contains(message, "--help");
    assertThat(run.out()).isEmpty();
  }

  @Test
  void unreachableRouterIsReportedAsJson() throws IOException {
    int port;
    try (ServerSocket closed = new ServerSocket(0)) {
      port = closed.getLocalPort();
    }

    CommandRun run =
        CommandRun.of(
            AllCommands.SET, "call", "com.add", "--url", "ws://127.0.0.1:" + port + "/ws");

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out()).isEmpty();
    assertThat(Json.read(run.err()))
        .isInstanceOfSatisfying(
            Map.class,
            error -> assertThat(error.get("error")).isEqualTo("wamp.error.network_failure"));
  }

  @Test
  void aMissingContractIsNotABreakingChange() {
    CommandRun run =
        CommandRun.of(AllCommands.SET, "contract", "diff", "no-old.yaml", "no-new.yaml");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("no-old.yaml cannot be read", "no-new.yaml cannot be read");
  }

  @Test
  void configCheckSaysWhatIsWrong(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("starling.yaml"), "limits: {nestin: 3}\n");

    CommandRun run = CommandRun.of(AllCommands.SET, "config", "check", file.toString());

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("starling.yaml:1:10: limits.nestin", "did you mean 'nesting'?");
  }

  @Test
  void helpHasNoRegularExpressions() {
    for (CommandLine command :
        CommandLines.of(AllCommands.SET, Terminal.ofProcess()).getSubcommands().values()) {
      assertThat(command.getUsageMessage()).doesNotContain("(?");
    }
    assertThat(CommandRun.of(AllCommands.SET, "help", "connection").out())
        .contains("--url=URL[,URL...]");
  }

  @Test
  void aPortMovesAllListeners(@TempDir Path directory) throws IOException {
    assertThat(CommandRun.of(AllCommands.SET, "config", "show", "--port", "9000").out())
        .contains("127.0.0.1:9000", "127.0.0.1:9001", "127.0.0.1:9002")
        .doesNotContain("1808");
    assertThat(CommandRun.of(AllCommands.SET, "config", "show", "--port", "0").err())
        .contains("expected 1 to");

    Path file = Files.writeString(directory.resolve("starling.yaml"), "node: {name: a}");
    assertThat(
            CommandRun.of(
                    AllCommands.SET, "config", "show", "--port", "9000", "-c", file.toString())
                .err())
        .contains("with a configuration file, set listeners.http.bind");
  }

  @Test
  void configCheckPassesWhatIsRight(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("starling.yaml"), "realms: [{uri: a, sso: 1}]");

    CommandRun run = CommandRun.of(AllCommands.SET, "config", "check", file.toString());
    CommandRun strict =
        CommandRun.of(AllCommands.SET, "config", "check", "--strict", file.toString());

    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    assertThat(run.out()).isEqualTo(file + ": ok\n");
    assertThat(run.err()).startsWith("warning: ").contains("sso");
    assertThat(strict.code()).isEqualTo(ExitCode.USAGE);
    assertThat(strict.err()).contains("sso");
  }

  @Test
  void configCheckReadsCertificates(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("starling.yaml"),
            """
            realms: [{uri: a, security_enabled: false}]
            listeners:
              raw-tls: {tls: {certificate: nocert.pem, key: nokey.pem}}
            """);

    CommandRun run = CommandRun.of(AllCommands.SET, "config", "check", file.toString());

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err())
        .isEqualTo(
            file + ":3:18: listeners.raw-tls.tls: nocert.pem cannot be read: no such file\n");
  }

  @Test
  void configShowTellsOrigins() {
    CommandRun run =
        CommandRun.of(
            AllCommands.SET,
            "config",
            "show",
            "--set",
            "limits.nesting=32",
            "--data-dir",
            "/tmp/here");

    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    assertThat(run.out()).contains("nesting: 32 # --set", "data-dir: /tmp/here # --set");
  }
}
