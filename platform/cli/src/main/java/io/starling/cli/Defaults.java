package io.starling.cli;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Supplies options that the command line omits: from a context, else from an environment variable,
 * else from the declared default.
 *
 * <p>{@code --context} names the context. Without that option, the default context applies only if
 * nothing else selects a router, so that a saved login goes only to its own router.
 */
public final class Defaults implements IDefaultValueProvider {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:\\w+(?::-(.*))?}");

  /** The classes whose options a context supplies. Other options of the same name are ignored. */
  private static final Set<Class<?>> SAVED =
      Set.of(ConnectionOptions.class, ClientOptions.class, AdminOptions.class);

  private static final String CONTEXT = "--context";
  private static final Set<String> PLACES = Set.of("--url", "--node", "--data-dir");
  private static final Set<String> WHO = Set.of("--authid", "--authmethod");
  private static final Set<String> SECRETS = Set.of("--secret", "--secret-file");

  /** If one of these options is given, the context's secret is ignored. */
  private static final Set<String> LOGIN = Set.of("--authid", "--secret", "--secret-file");

  private final Contexts contexts;
  private final Map<String, String> environment;
  private Contexts.@Nullable Saved file;

  public Defaults(Contexts contexts, Map<String, String> environment) {
    this.contexts = contexts;
    this.environment = environment;
  }

  @Override
  public @Nullable String defaultValue(ArgSpec argument) {
    if (argument instanceof OptionSpec option && isOfContext(option)) {
      String saved = saved(option);
      if (saved != null) {
        return saved.replace("$", "$$"); // Picocli would expand variables.
      }
    }
    return withoutReturn(argument);
  }

  /** Returns whether a context can supply an option. */
  static boolean isOfContext(OptionSpec option) {
    return option.userObject() instanceof Field field && SAVED.contains(field.getDeclaringClass());
  }

  /**
   * Returns the context's value, based on the arguments parsed so far. Picocli asks for a flag's
   * default when it reaches the flag, and for all other defaults at the end.
   */
  private @Nullable String saved(OptionSpec option) {
    CommandSpec command = option.command();
    String name = option.longestName();
    try {
      Map<String, String> context = context(command);
      boolean isLogin = WHO.stream().anyMatch(context::containsKey);
      return isLogin && SECRETS.contains(name) && !context.containsKey(name)
          ? CommandLine.Option.NULL_VALUE // A variable's secret is for another login.
          : context.get(name);
    } catch (CommandFailure e) { // Picocli would wrap it.
      if (option.arity().max() == 0) {
        return null; // The rest of the line may name another context.
      }
      String reason = String.valueOf(e.getMessage()).replaceFirst("^starling: ", "");
      throw new ParameterException(command.commandLine(), reason);
    }
  }

  private Map<String, String> context(CommandSpec command) {
    ParseResult line = command.commandLine().getParseResult();
    String name = line.matchedOptionValue(CONTEXT, command.root().findOption(CONTEXT).getValue());
    if (name == null && !isPlaceGiven(line)) {
      String variable = environment.getOrDefault("STARLING_CONTEXT", "").strip();
      name = variable.isEmpty() ? file().chosen() : variable;
    }
    if (name == null) {
      return Map.of();
    }
    Map<String, String> options = new HashMap<>(file().named(name));
    if (LOGIN.stream().anyMatch(line::hasMatchedOption)) {
      options.keySet().removeAll(SECRETS);
    }
    return options;
  }

  private Contexts.Saved file() {
    if (file == null) {
      file = contexts.read();
    }
    return file;
  }

  private boolean isPlaceGiven(ParseResult line) {
    return PLACES.stream().anyMatch(line::hasMatchedOption)
        || !environment.getOrDefault("STARLING_URL", "").isBlank();
  }

  /** Strips the trailing carriage return that a Windows file leaves in a variable. */
  static @Nullable String withoutReturn(ArgSpec argument) {
    String value = argument.defaultValue();
    if (value == null) {
      return null;
    }
    String said = value.endsWith("\r") ? value.substring(0, value.length() - 1) : value;
    if (said.isEmpty() && argument.userObject() instanceof AnnotatedElement declared) {
      CommandLine.Option option = declared.getAnnotation(CommandLine.Option.class);
      return option == null ? null : withoutVariable(option.defaultValue());
    }
    return said.equals(value) ? null : said;
  }

  /** Returns the fallback of a default that names a variable; null for any other default. */
  static @Nullable String withoutVariable(String written) {
    Matcher variable = VARIABLE.matcher(written);
    if (!variable.matches()) {
      return null;
    }
    String otherwise = variable.group(1);
    return otherwise == null ? CommandLine.Option.NULL_VALUE : otherwise;
  }
}
