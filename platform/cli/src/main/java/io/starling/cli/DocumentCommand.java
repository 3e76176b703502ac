package io.starling.cli;

import io.starling.kit.document.DocumentKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The standard subcommands of a kind of document. A subclass adds its own as picocli methods, which
 * replace standard ones of the same name.
 *
 * <pre>
 * &#64;Command(name = "greeting", description = "Manages greetings.")
 * final class GreetingCommand extends DocumentCommand {
 *   GreetingCommand(Terminal terminal) {
 *     super(terminal, new GreetingKind());
 *   }
 * }
 * </pre>
 */
public abstract class DocumentCommand {

  private final Terminal terminal;
  private final DocumentKind<?> kind;

  protected DocumentCommand(Terminal terminal, DocumentKind<?> kind) {
    this.terminal = terminal;
    this.kind = kind;
  }

  protected final Terminal terminal() {
    return terminal;
  }

  /** Returns help texts that replace the standard ones, by subcommand. */
  protected Map<String, String> descriptions() {
    return Map.of();
  }

  /** Returns the columns of {@code status}; empty for all. */
  protected List<String> statusColumns() {
    return List.of();
  }

  /** Returns the names and help texts of the standard subcommands. */
  public final Map<String, String> verbs() {
    String noun = kind.noun();
    Map<String, String> verbs = new LinkedHashMap<>();
    verbs.put("check", "Validates files, and lists all errors. Needs no node.");
    verbs.put("load", "Creates or replaces the " + noun + "s in a JSON or YAML file.");
    verbs.put("list", "Lists the " + noun + "s. Use --json for the full documents.");
    verbs.put("get", "Prints one " + noun + ", with its secrets hidden.");
    verbs.put("status", "Shows the state of each " + noun + ".");
    if (kind.isPausable()) {
      verbs.put("pause", "Pauses one " + noun + " on all nodes.");
      verbs.put("resume", "Resumes a paused " + noun + ".");
    }
    verbs.put("delete", "Deletes one " + noun + " on all nodes.");
    verbs.putAll(descriptions());
    return verbs;
  }

  /** Returns the text that {@code check} and {@code load} use for their argument. */
  protected String read(Path file) {
    return Documents.read(file);
  }

  /** Returns one of the {@link #verbs}. */
  public final CommandSpec subcommand(String verb, IFactory factory) {
    Subcommand command = new Subcommand(verb, factory);
    command.spec.name(verb).usageMessage().description(verbs().get(verb));
    return command.spec;
  }

  private final class Subcommand implements Callable<Integer> {
    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);
    private final AdminOptions admin = new AdminOptions(terminal);
    private final PageOptions page = new PageOptions();
    private final DocumentCheck check = new DocumentCheck();
    private final List<Function<CommandSpec, Object>> arguments = new ArrayList<>();
    private final List<OptionSpec> flags = new ArrayList<>();
    private final String verb;

    Subcommand(String verb, IFactory factory) {
      this.verb = verb;
      if (verb.equals("check")) {
        spec.addMixin("check", CommandSpec.forAnnotatedObject(check, factory));
        return;
      }
      spec.addMixin("admin", CommandSpec.forAnnotatedObject(admin, factory));
      if (kind.scope() == DocumentKind.Scope.REALM) {
        argument("REALM", String.class, realm -> realm);
      }
      if (verb.equals("load")) {
        argument(
            "FILE", Path.class, DocumentCommand.this::read, "The file, or - for standard input.");
        flag("strict", "Treats warnings, such as unknown keys, as errors.");
      } else if (isList()) {
        spec.addMixin("page", CommandSpec.forAnnotatedObject(page, factory));
      } else {
        String description = "The " + kind.key() + " of the " + kind.noun() + ".";
        argument(kind.key().toUpperCase(Locale.ROOT), String.class, id -> id, description);
      }
      if (verb.equals("load") || verb.equals("delete")) {
        flag("force", "Makes the change even if it discards waiting events or breaks dependents.");
      }
    }

    private boolean isList() {
      return verb.equals("list") || verb.equals("status");
    }

    private <V> void argument(
        String label, Class<V> type, Function<V, Object> value, String... description) {
      int index = arguments.size();
      spec.addPositional(
          PositionalParamSpec.builder()
              .index(String.valueOf(index))
              .arity("1")
              .required(true)
              .paramLabel(label)
              .description(description)
              .type(type)
              .build());
      arguments.add(parsed -> value.apply(parsed.positionalParameters().get(index).getValue()));
    }

    private void flag(String name, String description) {
      flags.add(
          OptionSpec.builder("--" + name).type(boolean.class).description(description).build());
      spec.addOption(flags.getLast());
    }

    @Override
    public Integer call() {
      if (verb.equals("check")) {
        return check.run(terminal, kind, DocumentCommand.this::read);
      }
      List<Object> args = arguments.stream().map(argument -> argument.apply(spec)).toList();
      Map<String, Object> kwargs = isList() ? page.onePage() : new LinkedHashMap<>();
      for (OptionSpec flag : flags) {
        if (Boolean.TRUE.equals(flag.getValue())) {
          kwargs.put(flag.longestName().substring(2), true);
        }
      }
      List<String> columns =
          switch (verb) {
            case "list" -> kind.columns();
            case "status" -> statusColumns();
            default -> List.of();
          };
      return admin.run(kind.name() + "." + verb, args, kwargs, columns.toArray(String[]::new));
    }
  }
}
