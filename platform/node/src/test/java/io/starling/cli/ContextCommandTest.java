package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.node.cli.InstalledCommands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Saved logins. */
@FullTier
class ContextCommandTest extends NodeCommands {
  private Contexts contexts = new Contexts(Path.of(""));
  private Path password = Path.of("");

  @BeforeEach
  void addAdministrator() throws IOException {
    contexts = new Contexts(directory.resolve("home/.starling/contexts.json"));
    password = Files.writeString(directory.resolve("password"), "open $$sesame ${x}\n");
    done("user", "add", "starling.master", "ann", "--password-file", password.toString());
    done("user", "join", "starling.master", "ann", "administrators");
  }

  private CommandRun with(String... arguments) {
    return CommandRun.of(InstalledCommands.SET, contexts, arguments);
  }

  private void save(String name, String... options) {
    String[] line = new String[options.length + 5];
    System.arraycopy(new String[] {"context", "save", name, "--url", url()}, 0, line, 0, 5);
    System.arraycopy(options, 0, line, 5, options.length);
    CommandRun run = with(line);
    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isEqualTo(ExitCode.DONE);
  }

  @Test
  void aSavedLoginIsUsedByItsName() {
    save("prod", "--authid", "ann", "--secret-file", password.toString());

    for (String[] line :
        new String[][] {
          {"--context", "prod", "realm", "list"},
          {"realm", "list", "--context", "prod"},
          {"realm", "list", "--context=prod"}
        }) {
      CommandRun run = with(line);
      assertThat(run.err()).isEmpty();
      assertThat(run.out()).contains("starling.master");
    }
    assertThat(with("realm", "list", "--context", "pro").err())
        .contains("there is no context 'pro'; there are prod");
  }

  @Test
  void theChosenOneCountsUnlessAnotherRouterIsMeant() {
    save("prod", "--authid", "ann", "--secret", "open $$sesame ${x}");
    with("context", "use", "prod");

    assertThat(with("realm", "list").out()).contains("starling.master");
    assertThat(with("realm", "list", "--url", url()).err())
        .as("the login of another router")
        .contains("no login was given");

    with("context", "use");
    assertThat(with("context", "list").out()).contains("prod ").doesNotContain("*");
  }

  @Test
  void whatStandsBehindAFlagCounts() {
    save("prod", "--authid", "ann", "--secret", "open $$sesame ${x}");
    save("test", "--authid", "ann", "--secret", "wrong one");
    with("context", "use", "prod");

    assertThat(with("realm", "list", "--json", "--url", url()).err())
        .as("the login of another router")
        .contains("no login was given");
    assertThat(with("realm", "list", "--json", "--context", "test").err()).contains("denied");
    assertThat(with("realm", "list", "--json", "--authid", "bob").err())
        .as("the secret is Ann's")
        .contains("needs --secret-file or --secret");

    contexts.write(new Contexts.Saved(contexts.read().all(), "gone"));
    assertThat(with("realm", "list", "--json", "--context", "prod").out())
        .contains("starling.master");
    assertThat(with("realm", "list", "--json").err()).contains("there is no context 'gone'");
  }

  @Test
  void theCommandLineWins() {
    save("prod", "--authid", "ann", "--secret", "wrong one");

    assertThat(with("realm", "list", "--context", "prod").err()).contains("denied");
    assertThat(
            with("realm", "list", "--context", "prod", "--secret-file", password.toString()).out())
        .contains("starling.master");
    assertThat(with("realm", "list", "--context", "prod", "--authid", "bob").err())
        .as("the secret is Ann's")
        .contains("needs --secret-file or --secret");
  }

  /** Returns the default of an option, which is null where variables may say more. */
  private @Nullable String defaultOf(String option, String... line) {
    CommandLine command = new CommandLine(new ClientOptions());
    command.parseArgs(line);
    return new Defaults(contexts, Map.of())
        .defaultValue(command.getCommandSpec().findOption(option));
  }

  @Test
  void aLoginTakesNoSecretOfVariables() {
    save("prod", "--authid", "ann");
    save("place");

    assertThat(defaultOf("--secret-file", "--context", "prod"))
        .isEqualTo(CommandLine.Option.NULL_VALUE);
    assertThat(defaultOf("--secret-file", "--context", "prod", "--authid", "bob"))
        .isEqualTo(CommandLine.Option.NULL_VALUE);
    assertThat(defaultOf("--secret-file", "--context", "place")).isNull();
    assertThat(defaultOf("--secret-file")).isNull();
  }

  @Test
  void aSavedFlagMayBeGivenAgain() {
    save("test", "--insecure");
    CommandLine command = new CommandLine(new ClientOptions());
    command.setDefaultValueProvider(new Defaults(contexts, Map.of()));

    for (String line : List.of("--context=test", "--context=test --insecure", "--insecure")) {
      command.parseArgs(line.split(" "));
      assertThat(command.getCommandSpec().findOption("--insecure").<Boolean>getValue())
          .as(line)
          .isTrue();
    }
    command.parseArgs("--context=test", "--insecure=false");
    assertThat(command.getCommandSpec().findOption("--insecure").<Boolean>getValue()).isFalse();
  }

  @Test
  void secretsAreForTheirOwnerOnly() throws IOException {
    save("prod", "--authid", "ann", "--secret", "open sesame", "--realm", "com.shop");
    with("context", "use", "prod");

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(contexts.file())))
        .isEqualTo("rw-------");
    CommandRun list = with("context", "list");
    CommandRun show = with("context", "show");
    assertThat(list.out()).contains("prod *", url(), "ann", "com.shop").doesNotContain("sesame");
    assertThat(show.out()).contains("--secret", "***", "ann").doesNotContain("sesame");

    with("context", "remove", "prod");
    assertThat(with("context", "show").err()).contains("there is no current context");
    assertThat(Files.readString(contexts.file())).doesNotContain("sesame");
  }
}
