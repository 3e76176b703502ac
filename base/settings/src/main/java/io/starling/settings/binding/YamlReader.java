package io.starling.settings.binding;

import io.starling.settings.Origin;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads one source of the configuration as YAML, which includes JSON.
 *
 * @param origin where the text starts
 * @param root the key whose value the text is
 */
record YamlReader(Origin origin, KeyPath root, TextKeys textKeys, Problems problems) {
  private static final String SECOND =
      "a second YAML document begins here, after ---; expected only one";

  /** The first characters that make a value from any source be parsed as YAML. */
  private static final Pattern LIKE_YAML = Pattern.compile("[\\[{\"']");

  /** Returns a reader of a file, whose problems name it. */
  static YamlReader of(String name, TextKeys textKeys, Problems problems) {
    return new YamlReader(new Origin.InFile(name, 1, 1), KeyPath.ROOT, textKeys, problems);
  }

  Origin place(int line, int column) {
    return origin instanceof Origin.InFile in ? new Origin.InFile(in.file(), line, column) : origin;
  }

  /** Reads a file whose top is a mapping; null after reporting anything else. */
  Value.@Nullable Mapping document(String text) {
    Value value = read(text, Value.Mapping.empty());
    if (value == null || value instanceof Value.Mapping) {
      return (Value.Mapping) value;
    }
    problems.error(value.origin(), root, "expected keys with values, found " + value.noun());
    return null;
  }

  /** Reads a file whose top is a list of mappings; null after reporting anything else. */
  @Nullable List<Value> list(String text) {
    Value value = read(text, new Value.Scalar("", true, origin));
    if (value instanceof Value.Sequence(List<Value> items, _, _)
        && items.stream().allMatch(Value.Mapping.class::isInstance)) {
      return items;
    }
    if (value != null) {
      problems.error(value.origin(), root, "expected a list of realms, found " + value.noun());
    }
    return null;
  }

  /**
   * Reads one value. A valid list, mapping or quoted string is parsed as YAML. Anything else is
   * taken literally, so that a password can contain {@code #} or {@code : }. An empty string or
   * {@code null} unsets a key.
   */
  Value value(String text) {
    if (!LIKE_YAML.matcher(text).lookingAt()) {
      return new Value.Scalar(text, text.isEmpty() || text.equals("null"), origin);
    }
    try {
      List<Value> documents = documents(text, Map.of());
      if (documents.size() != 1) {
        return new Value.Scalar(text, origin, new Value.Fault(origin, SECOND));
      }
      return switch (documents.getFirst()) {
        case Value.Scalar scalar -> scalar;
        case Value.Sequence list -> new Value.Sequence(list.items(), origin, text);
        case Value.Mapping mapping -> new Value.Mapping(mapping.entries(), origin, text);
      };
    } catch (YamlException e) {
      return new Value.Scalar(text, origin, fault(e));
    }
  }

  /** Returns the only document; null after reporting why there is none. */
  private @Nullable Value read(String text, Value ifEmpty) {
    List<Value> documents;
    try {
      documents = documents(text, Map.of());
    } catch (YamlException e) {
      RepairedYaml repaired = RepairedYaml.of(text, e);
      if (repaired.failure() != null) { // Any of the faults can be the real cause.
        repaired.faults().values().forEach(this::report);
        report(repaired.failure());
        return null;
      }
      documents = documents(repaired.text(), repaired.faults());
    }
    if (documents.size() > 1) {
      problems.error(documents.get(1).origin(), root, SECOND);
      return null;
    }
    return documents.isEmpty() ? ifEmpty : documents.getFirst();
  }

  /** Reports problems only if the whole text is YAML, because it is read again otherwise. */
  List<Value> documents(String text, Map<Integer, YamlException> faults) {
    ValueLoader loader = new ValueLoader(this, new StringReader(text), new Problems(false));
    faults.forEach((line, why) -> loader.faults.put(line, fault(why)));
    List<Value> documents = new ArrayList<>();
    loader.documents(documents::add);
    problems.addErrors(loader.problems);
    return documents;
  }

  /** Reports a syntax error. */
  void report(YamlException e) {
    Value.Fault fault = fault(e);
    problems.error(fault.origin(), root, fault.message());
  }

  private Value.Fault fault(YamlException e) {
    return new Value.Fault(place(e.line(), e.column()), "cannot be read: " + e.getMessage());
  }
}
