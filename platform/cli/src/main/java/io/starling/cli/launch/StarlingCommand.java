package io.starling.cli.launch;

import io.starling.cli.Version;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code starling} itself: it only has subcommands. */
@Command(
    name = "starling",
    description = {
      "A WAMP router, and a WAMP client for the terminal.",
      "",
      "First commands:",
      "  starling start       Starts a node on this machine.",
      "  starling init shop   Creates an application in the folder shop.",
    },
    customSynopsis = "starling [-hV] [--context=NAME] COMMAND",
    versionProvider = Version.class,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:failure",
      "2:the command line or the configuration is invalid",
    },
    footer = "%nRun 'starling COMMAND --help' for a command's subcommands and options.",
    commandListHeading = "",
    optionListHeading = "%nOptions:%n")
final class StarlingCommand implements Runnable {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows help and exits.")
  @SuppressWarnings("UnusedVariable") // Picocli handles this option.
  private boolean help;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Shows the version and exits.")
  @SuppressWarnings("UnusedVariable") // Picocli handles this option.
  private boolean version;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "Connects with a saved context. See 'starling context'.")
  @SuppressWarnings("UnusedVariable") // Defaults reads it.
  private @Nullable String context;

  StarlingCommand() {}

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
