package io.starling.cli.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import io.starling.cli.AuthMethod;
import io.starling.cli.CommandFailure;
import io.starling.cli.CommandHelp;
import io.starling.cli.Contexts;
import io.starling.cli.Defaults;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.cli.TopMeasure;
import io.starling.settings.ConfigException;
import io.starling.settings.Durations;
import io.starling.settings.HomePath;
import io.starling.settings.Suggestion;
import io.starling.settings.UrlSecrets;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.MatchPolicy;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs command lines. */
public final class CommandLines {
  /** Picocli has no exception type for this error. */
  private static final String MISSING_SUBCOMMAND = "Missing required subcommand";

  private CommandLines() {}

  /**
   * Runs a command line.
   *
   * @return one of the codes of {@link ExitCode}
   */
  public static int run(CommandSet set, Terminal terminal, String... arguments) {
    return run(set, terminal, Contexts.ofThisUser(), arguments);
  }

  public static int run(CommandSet set, Terminal terminal, Contexts contexts, String... arguments) {
    return run(new CommandTree(set, terminal, contexts), new ParserCache(), arguments);
  }

  static int run(CommandTree commands, ParserCache parsers, String... arguments) {
    Terminal terminal = commands.terminal();
    if (List.of(arguments).equals(List.of("help", "connection"))) {
      terminal.print(CommandHelp.ofConnection(terminal).stripTrailing());
      return ExitCode.DONE;
    }
    String[] line = withoutHelpCommand(arguments);
    CommandLine parser = parsers.of(line, words -> configured(commands, commands.of(words)));
    return withDefaults(commands, parser).execute(line);
  }

  /** Defaults belong to one line, because they cache the contexts. */
  private static CommandLine withDefaults(CommandTree commands, CommandLine line) {
    return line.setDefaultValueProvider(new Defaults(commands.contexts(), System.getenv()));
  }

  /** {@code help user add} is {@code user add --help}. */
  private static String[] withoutHelpCommand(String... arguments) {
    if (arguments.length == 0 || !arguments[0].equals("help")) {
      return arguments;
    }
    String[] line = Arrays.copyOfRange(arguments, 1, arguments.length + 1);
    line[line.length - 1] = "--help";
    return line;
  }

  /** Returns the command and its subcommands, which print on {@code terminal}. */
  public static CommandLine of(CommandSet set, Terminal terminal) {
    CommandTree commands = new CommandTree(set, terminal, Contexts.ofThisUser());
    return withDefaults(commands, configured(commands, commands.all()));
  }

  private static CommandLine configured(CommandTree commands, CommandLine line) {
    Terminal terminal = commands.terminal();
    line.setOut(new PrintWriter(terminal.out(), true, UTF_8));
    line.setErr(new PrintWriter(terminal.err(), true, UTF_8));
    line.registerConverter(Path.class, HomePath::of);
    line.registerConverter(Duration.class, CommandLines::duration);
    line.registerConverter(AuthMethod.class, named(AuthMethod.values(), AuthMethod::toString));
    line.registerConverter(
        SerializerFormat.class, named(SerializerFormat.values(), SerializerFormat::wireName));
    line.registerConverter(MatchPolicy.class, named(MatchPolicy.choices(), MatchPolicy::wireName));
    line.registerConverter(TopMeasure.class, named(TopMeasure.values(), TopMeasure::toString));
    line.setExpandAtFiles(false); // An argument such as @word is data, not a file name.
    line.setCaseInsensitiveEnumValuesAllowed(true);
    CommandHelp.install(line);
    line.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, _ -> commands.commands().overview());
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> failed(commands.commands(), terminal, failure));
    line.setParameterExceptionHandler(
        (failure, given) -> refused(commands.commands(), terminal, failure, given));
    return line;
  }

  /** Parses a value by its name. The error lists the valid names. */
  private static <E> CommandLine.ITypeConverter<E> named(E[] values, Function<E, String> name) {
    return text ->
        Arrays.stream(values)
            .filter(value -> name.apply(value).equalsIgnoreCase(text))
            .findFirst()
            .orElseThrow(
                () ->
                    new CommandLine.TypeConversionException(
                        "'"
                            + text
                            + "' is not one of "
                            + Arrays.stream(values).map(name).collect(Collectors.joining(", "))));
  }

  private static Duration duration(String text) {
    try {
      return Durations.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CommandLine.TypeConversionException("'" + text + "' " + e.getMessage());
    }
  }

  private static int refused(
      CommandSet set, Terminal terminal, ParameterException failure, String[] line) {
    terminal.complain("starling: " + withoutSecrets(failure, line));
    if (MISSING_SUBCOMMAND.equals(failure.getMessage())) {
      CommandLine command = failure.getCommandLine();
      IHelpSectionRenderer list =
          Objects.requireNonNull(command.getHelpSectionMap().get(SECTION_KEY_COMMAND_LIST));
      terminal.complain(list.render(command.getHelp()).stripTrailing());
    }
    suggest(set, terminal, failure);
    terminal.complain(
        "Try '" + failure.getCommandLine().getCommandSpec().qualifiedName() + " --help'.");
    return ExitCode.USAGE;
  }

  /** Picocli quotes all arguments that it does not understand, and any of them can be a secret. */
  private static String withoutSecrets(ParameterException failure, String[] line) {
    String message = String.valueOf(failure.getMessage());
    if (failure instanceof UnmatchedArgumentException wrong && !wrong.getUnmatched().isEmpty()) {
      CommandLine command = failure.getCommandLine();
      boolean needsCommand = command.getParent() == null || !command.getSubcommands().isEmpty();
      String word = needsCommand ? "Unknown command" : "Unmatched argument";
      String what = wrong.isUnknownOption() ? "Unknown option" : word;
      message = what + ": '" + wrong.getUnmatched().getFirst() + "'";
    }
    for (int i = 0; i < line.length; i++) {
      String shown = line[i].replaceFirst("(?s)^(-[^=]*=).+", "$1...");
      boolean isSecret = i > 0 && line[i - 1].equals("--secret");
      message = message.replace("'" + line[i] + "'", isSecret ? "'...'" : "'" + shown + "'");
    }
    return UrlSecrets.hiddenIn(message);
  }

  private static void suggest(CommandSet set, Terminal terminal, ParameterException failure) {
    if (failure instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()) {
      CommandLine command = failure.getCommandLine();
      Map<String, ?> known = command.getParent() == null ? set.byName() : command.getSubcommands();
      Suggestion.of(unmatched.getUnmatched().getFirst(), known.keySet())
          .ifPresent(terminal::complain);
    } else {
      UnmatchedArgumentException.printSuggestions(failure, failure.getCommandLine().getErr());
    }
  }

  private static int failed(CommandSet set, Terminal terminal, Exception failure) throws Exception {
    return switch (failure) {
      case ConfigException wrong -> {
        terminal.complain(String.valueOf(wrong.getMessage()));
        yield ExitCode.USAGE;
      }
      case Exception reported when set.reports(reported) -> {
        terminal.complain("starling: " + failure.getMessage());
        yield ExitCode.FAILED;
      }
      case CommandFailure expected -> {
        terminal.complain(String.valueOf(expected.getMessage()));
        yield ExitCode.FAILED;
      }
      default -> throw failure;
    };
  }
}
