package io.starling.settings.binding;

import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.Origin;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the problems found while reading, so that one run reports them all. */
final class Problems {
  private final List<ConfigProblem> errors = new ArrayList<>();
  private final List<ConfigProblem> warnings = new ArrayList<>();
  private final List<ConfigProblem> mistakes = new ArrayList<>();
  private final boolean strict;

  Problems(boolean strict) {
    this.strict = strict;
  }

  void error(@Nullable Origin origin, KeyPath path, String message) {
    errors.add(new ConfigProblem(origin, path.toString(), message));
  }

  void addErrors(Problems other) {
    errors.addAll(other.errors);
  }

  /** Adds a warning, which a strict check turns into an error. */
  void tolerated(@Nullable Origin origin, KeyPath path, String message) {
    (strict ? errors : warnings).add(new ConfigProblem(origin, path.toString(), message));
  }

  /** Adds a problem that fails {@code config check}, but does not stop a node from starting. */
  void mistake(@Nullable Origin origin, KeyPath path, String message) {
    mistakes.add(new ConfigProblem(origin, path.toString(), message));
  }

  List<ConfigProblem> mistakes() {
    return mistakes.stream().sorted(ConfigProblem.BY_PLACE).toList();
  }

  boolean hasErrors() {
    return !errors.isEmpty();
  }

  int errors() {
    return errors.size();
  }

  List<ConfigProblem> warnings() {
    return warnings.stream().sorted(ConfigProblem.BY_PLACE).toList();
  }

  void throwIfAny() {
    if (hasErrors()) {
      throw new ConfigException(errors.stream().sorted(ConfigProblem.BY_PLACE).toList());
    }
  }
}
