package io.starling.cli.launch;

import io.starling.cli.Contexts;
import io.starling.cli.DocumentCommand;
import io.starling.cli.Terminal;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Builds all commands for shell completion, and otherwise only the called one, because building all
 * takes longer than most commands run.
 *
 * @param commands the available commands
 * @param terminal their output
 * @param contexts the saved logins
 */
record CommandTree(CommandSet commands, Terminal terminal, Contexts contexts) implements IFactory {
  private static final Map<String, String> ALIASES =
      Map.of("add", "create", "create", "add", "remove", "delete", "delete", "remove");

  /** Returns {@code starling} with all commands. */
  CommandLine all() {
    return root(commands.byName().values(), "");
  }

  /** Returns the two words that select a command and its subcommand. A missing word is empty. */
  static List<String> nameAndVerb(String... line) {
    String first = line.length > 0 ? line[0] : "";
    int place = first.equals("--context") ? 2 : first.startsWith("--context=") ? 1 : 0;
    return List.of(
        place < line.length ? line[place] : "", place + 1 < line.length ? line[place + 1] : "");
  }

  /** Returns {@code starling} with the commands that a line can call. */
  CommandLine of(String... line) {
    List<String> words = nameAndVerb(line);
    Class<?> called = commands.find(words.getFirst());
    if (called != null) {
      return root(List.of(called), words.getLast());
    }
    Map<String, Class<?>> named = commands.byName();
    named.keySet().retainAll(List.of(line)); // Other options can precede the command.
    return root(named.values(), "");
  }

  private CommandLine root(Collection<Class<?>> types, String verb) {
    CommandLine starling = new CommandLine(StarlingCommand.class, this);
    types.forEach(type -> starling.addSubcommand(command(type, verb)));
    RealmOption.install(starling);
    addAliases(starling);
    return starling;
  }

  private static void addAliases(CommandLine parent) {
    for (CommandLine command : parent.getSubcommands().values()) {
      String alias = ALIASES.get(command.getCommandName());
      if (alias != null && !parent.getSubcommands().containsKey(alias)) {
        command.getCommandSpec().aliases(alias);
      }
      addAliases(command);
    }
  }

  private CommandLine command(Class<?> type, String verb) {
    for (Method method : type.getDeclaredMethods()) {
      Command declared = method.getAnnotation(Command.class);
      if (declared != null && declared.name().equals(verb)) {
        CommandSpec only = CommandSpec.wrapWithoutInspection(type, this);
        only.name(type.getAnnotation(Command.class).name());
        return new CommandLine(only, this).addSubcommand(new CommandLine(method, this));
      }
    }
    CommandLine command = new CommandLine(type, this);
    if (DocumentCommand.class.isAssignableFrom(type)) {
      addStandardVerbs(command, verb);
    }
    return command;
  }

  /** Adds the subcommand that is called, or else all that the class does not declare itself. */
  private void addStandardVerbs(CommandLine command, String called) {
    DocumentCommand documents = command.getCommand();
    Set<String> verbs = documents.verbs().keySet();
    for (String verb : verbs.contains(called) ? Set.of(called) : verbs) {
      if (!command.getSubcommands().containsKey(verb)) {
        command.addSubcommand(new CommandLine(documents.subcommand(verb, this), this));
      }
    }
  }

  @Override
  public <K> K create(Class<K> type) throws Exception {
    for (Constructor<?> maker : type.getDeclaredConstructors()) {
      List<Class<?>> wanted = List.of(maker.getParameterTypes());
      if (wanted.contains(Terminal.class)) {
        maker.setAccessible(true); // Commands of other modules are not public.
        return type.cast(maker.newInstance(wanted.stream().map(this::argument).toArray()));
      }
    }
    return CommandLine.defaultFactory().create(type);
  }

  private Object argument(Class<?> type) {
    if (type == Terminal.class) {
      return terminal;
    }
    return type == Contexts.class ? contexts : commands;
  }
}
