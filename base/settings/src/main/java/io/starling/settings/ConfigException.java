package io.starling.settings;

import java.util.List;
import java.util.stream.Collectors;

/**
 * An operator's error in the configuration. The message has one line per problem; the command
 * prints it and exits with code 2.
 */
public final class ConfigException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<ConfigProblem> problems;

  /** Reports all of {@code problems}, of which there is at least one. */
  public ConfigException(List<ConfigProblem> problems) {
    super(problems.stream().map(ConfigProblem::toString).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /** Returns the error for a value that a record refuses; {@code key} is relative to the record. */
  public static ConfigException of(String key, String message) {
    return new ConfigException(List.of(new ConfigProblem(null, key, message)));
  }

  /** Returns the problems in file order. */
  public List<ConfigProblem> problems() {
    return problems;
  }
}
