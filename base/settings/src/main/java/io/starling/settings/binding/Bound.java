package io.starling.settings.binding;

import io.starling.settings.ConfigProblem;
import io.starling.settings.Origin;
import java.util.List;

/**
 * A record that was bound, and where each of its values was written.
 *
 * @param <T> the record at the top
 */
public final class Bound<T extends Record> {
  private final T value;
  private final Value.Mapping tree;
  private final List<ConfigProblem> warnings;
  private final List<ConfigProblem> mistakes;

  Bound(T value, Value.Mapping tree, List<ConfigProblem> warnings, List<ConfigProblem> mistakes) {
    this.value = value;
    this.tree = tree;
    this.warnings = List.copyOf(warnings);
    this.mistakes = List.copyOf(mistakes);
  }

  /** Returns the record. */
  public T value() {
    return value;
  }

  /** Returns what is doubtful, but no error. */
  public List<ConfigProblem> warnings() {
    return warnings;
  }

  /** Returns the {@linkplain io.starling.settings.Checked#mistakes mistakes}. */
  public List<ConfigProblem> mistakes() {
    return mistakes;
  }

  /**
   * Returns where the value of {@code key}, written like {@code listeners.http.bind}, comes from.
   *
   * @throws IllegalArgumentException when {@code key} is not a path
   */
  public Origin origin(String key) {
    Value written = tree.find(KeyPath.parse(key));
    return written == null ? new Origin.Default() : written.origin();
  }

  /**
   * Returns all values as YAML that can be loaded again, with the origin of each one that is not a
   * default. Secrets are hidden, and optional keys that are not set are left out.
   */
  public String render() {
    return Renderer.render(value, tree);
  }
}
