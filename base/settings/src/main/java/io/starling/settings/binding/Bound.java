package io.starling.settings.binding;

import io.starling.settings.ConfigProblem;
import io.starling.settings.Origin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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

  public T value() {
    return value;
  }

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
   * Returns a copy that does not refer to what was written for a top-level key, to free memory.
   *
   * @param reduced the record without that key's content
   */
  public Bound<T> without(String key, T reduced) {
    Map<String, Value.Entry> entries = new LinkedHashMap<>(tree.entries());
    entries.remove(key);
    return new Bound<>(reduced, new Value.Mapping(entries, tree.origin()), warnings, mistakes);
  }

  /**
   * Returns all values as YAML that can be loaded again, with the origin of each one that is not a
   * default. Secrets are hidden, and optional keys that are not set are left out.
   */
  public String render() {
    return Renderer.render(value, _ -> tree);
  }

  /**
   * Like {@link #render()}, for the values that are in effect after this record was reloaded.
   *
   * @param started has the origins of the keys that wait for a restart
   */
  public String render(T running, Bound<T> started) {
    List<String> waiting = Differences.between(running, value);
    return Renderer.render(
        running,
        path ->
            waiting.stream().anyMatch(key -> Differences.isWithin(path.toString(), key))
                ? started.tree
                : tree);
  }
}
