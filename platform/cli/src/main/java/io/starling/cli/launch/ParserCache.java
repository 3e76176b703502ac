package io.starling.cli.launch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;

/** One parser for each command, because building it takes longer than running most commands. */
final class ParserCache {
  private final Map<List<String>, CommandLine> parsers = new HashMap<>();

  /** Returns the parser of a line. Picocli resets its options when it parses the line. */
  CommandLine of(String[] line, Function<String[], CommandLine> build) {
    List<String> nameAndVerb = CommandTree.nameAndVerb(line);
    List<String> name = nameAndVerb.subList(0, 1);
    CommandLine parser = parsers.getOrDefault(nameAndVerb, parsers.get(name));
    if (parser == null) {
      parser = build.apply(line);
      CommandLine command = parser.getSubcommands().get(name.getFirst());
      if (command != null && !hasGroups(command)) {
        parsers.put(command.getSubcommands().isEmpty() ? name : nameAndVerb, parser);
      }
    }
    return parser;
  }

  /** Picocli does not reset the options in a group. */
  private static boolean hasGroups(CommandLine command) {
    return !command.getCommandSpec().argGroups().isEmpty()
        || command.getSubcommands().values().stream().anyMatch(ParserCache::hasGroups);
  }
}
