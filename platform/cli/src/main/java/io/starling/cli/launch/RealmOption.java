package io.starling.cli.launch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/**
 * Lets {@code --realm} replace a command's first argument, if that is labelled {@code REALM}. The
 * value is moved there before parsing, so commands need no code for it.
 */
final class RealmOption {

  private static final String NAME = "--realm";
  private static final String LABEL = "REALM";

  private RealmOption() {}

  /** Adds the option to a command and its subcommands. */
  static void install(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    List<PositionalParamSpec> arguments = command.positionalParameters();
    if (!arguments.isEmpty()
        && arguments.getFirst().paramLabel().equals(LABEL)
        && command.findOption(NAME) == null) {
      command.addOption(
          OptionSpec.builder(NAME)
              .type(String.class)
              .paramLabel(LABEL)
              .description("The realm, in place of the argument REALM.")
              .build());
      command.preprocessor(
          (stack, _, _, _) -> {
            List<String> words = withRealmFirst(command, stack.reversed());
            stack.clear();
            stack.addAll(words.reversed());
            return false;
          });
    }
    line.getSubcommands().values().forEach(RealmOption::install);
  }

  private static List<String> withRealmFirst(CommandSpec command, List<String> words) {
    List<String> realms = new ArrayList<>();
    List<String> others = new ArrayList<>();
    Deque<String> unread = new ArrayDeque<>(words);
    while (!unread.isEmpty() && !unread.getFirst().equals("--")) {
      String word = unread.removeFirst();
      OptionSpec option = command.optionsMap().get(word);
      if (word.equals(NAME)) {
        realms.add(unread.isEmpty() ? "" : unread.removeFirst());
      } else if (word.startsWith(NAME + "=")) {
        realms.add(word.substring(NAME.length() + 1));
      } else {
        others.add(word);
        if (option != null && option.arity().min() > 0 && !unread.isEmpty()) {
          others.add(unread.removeFirst());
        }
      }
    }
    check(command, realms);
    others.addAll(0, realms);
    others.addAll(unread);
    return others;
  }

  /** A missing or a second realm would shift the other arguments. */
  private static void check(CommandSpec command, List<String> realms) {
    if (realms.stream().anyMatch(realm -> realm.isEmpty() || realm.startsWith("-"))) {
      throw new ParameterException(command.commandLine(), NAME + " needs the name of a realm");
    }
    if (realms.size() > 1 && !command.positionalParameters().getFirst().isMultiValue()) {
      throw new ParameterException(command.commandLine(), NAME + " can be given only once");
    }
  }
}
