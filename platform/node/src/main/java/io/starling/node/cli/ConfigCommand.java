package io.starling.node.cli;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.DocumentCheck;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.node.CertificateCheck;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.ReloadSocket;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling config}: only has subcommands. */
@Command(
    name = "config",
    description = "Checks, shows and reloads configurations.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {ConfigCommand.Check.class, ConfigCommand.Show.class, ConfigCommand.Reload.class})
final class ConfigCommand {
  ConfigCommand() {}

  /** {@code starling config check}. */
  @Command(
      name = "check",
      description =
          "Validates configuration files and the files that they name, and lists all errors.")
  static final class Check implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin private DocumentCheck check = new DocumentCheck();

    @Option(
        names = "--environment",
        description = "Applies environment variable overrides, as a node does.")
    private boolean environment;

    Check(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() {
      return check.run(terminal, this::validate);
    }

    private void validate(Path file, List<ConfigProblem> warnings) {
      ConfigurationSources sources =
          ConfigurationSources.none()
              .withFile(file)
              .withEnvironment(environment ? System.getenv() : Map.of());
      EffectiveConfiguration loaded =
          Configurations.load(check.isStrict() ? sources.withStrictCheck() : sources);
      if (!loaded.mistakes().isEmpty()) {
        throw new ConfigException(loaded.mistakes());
      }
      warnings.addAll(loaded.warnings());
      CertificateCheck.requireAll(loaded);
      warnings.addAll(loaded.checkDocuments());
      if (environment) {
        loaded.readSecrets();
      }
      for (String warning : loaded.configuration().features().check()) {
        warnings.add(new ConfigProblem(null, "", warning));
      }
    }
  }

  /** {@code starling config show}. */
  @Command(
      name = "show",
      description =
          "Shows the configuration that 'starling start' would use with the same"
              + " options, and each value's source.")
  static final class Show implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin private NodeOptions node = new NodeOptions();

    Show(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() {
      try (NodeOptions options = node) {
        EffectiveConfiguration loaded = options.load();
        loaded.warnings().forEach(warning -> terminal.complain("warning: " + warning));
        terminal.print(loaded.render().stripTrailing());
        return ExitCode.DONE;
      }
    }
  }

  /** {@code starling config reload}. */
  @Command(
      name = "reload",
      description =
          "Reloads a running node's configuration and certificates, as SIGHUP does,"
              + " and prints the keys that need a restart.")
  static final class Reload implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin private AdminOptions admin;

    @Option(
        names = "--socket",
        paramLabel = "FILE",
        description =
            "Contacts the local node that was started with this --reload-socket."
                + " Needs no login.")
    private @Nullable Path socket;

    Reload(Terminal terminal) {
      this.terminal = terminal;
      this.admin = new AdminOptions(terminal);
    }

    @Override
    public Integer call() {
      if (socket != null) {
        tell(ask(socket));
        return ExitCode.DONE;
      }
      try (AdminOptions.Session session = admin.session()) {
        tell(session.call("node.reload", List.of(), Map.of()));
        return ExitCode.DONE;
      }
    }

    private static Map<?, ?> ask(Path socket) {
      try {
        Map<?, ?> answer = ReloadSocket.ask(socket);
        if (answer.get(ReloadSocket.ERROR) instanceof String error) {
          throw new CommandFailure("starling: " + error);
        }
        return answer;
      } catch (IOException e) {
        throw new CommandFailure(
            "starling: cannot reach a node at " + socket + ": " + FileTrouble.reason(e));
      }
    }

    private void tell(@Nullable Object answer) {
      if (admin.isJson() || !(answer instanceof Map<?, ?> done)) {
        admin.print(answer);
        return;
      }
      List<?> restart = done.get("restart") instanceof List<?> keys ? keys : List.of();
      Map<?, ?> rejected = done.get("rejected") instanceof Map<?, ?> found ? found : Map.of();
      restart.forEach(key -> terminal.print(key + ": takes effect after a restart"));
      rejected.forEach(
          (key, reason) -> terminal.complain("warning: " + key + " was not applied: " + reason));
      if (restart.isEmpty() && rejected.isEmpty()) {
        terminal.print("reloaded");
      }
    }
  }
}
