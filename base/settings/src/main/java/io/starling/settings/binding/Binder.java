package io.starling.settings.binding;

import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.FileTrouble;
import io.starling.settings.KeySpec;
import io.starling.settings.Origin;
import io.starling.settings.Placeholder;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import io.starling.settings.Suggestion;
import io.starling.settings.TextForm;
import io.starling.settings.UnknownKey;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes records of {@link Value}s. Where null is returned for a value, the reason was reported. */
final class Binder {
  private static final char NO_BREAK_SPACE = '\u00A0';
  private static final Pattern LINE_END = Pattern.compile("\\r?\\n\\z");

  /** How {@code {file: PATH}} begins, whatever slip is in it. */
  private static final Pattern LIKE_FILE =
      Pattern.compile("(?is)\\s*(?:[\\[{]\\s*[\"']?file\\b|file:).*");

  private static final String NO_FILE =
      "looks like a file reference, but would be used as the secret itself; to read a file, write"
          + " {file: PATH}, with a space after the colon";

  private final Value.Mapping tree;
  private final Problems problems;

  /** Binds values of {@code tree}. */
  Binder(Value.Mapping tree, Problems problems) {
    this.tree = tree;
    this.problems = problems;
  }

  /** Returns the whole tree as a record. */
  <T extends Record> @Nullable T bind(Class<T> type) {
    return record(type, tree, KeyPath.ROOT);
  }

  private <T extends Record> @Nullable T record(
      Class<T> type, Value.Mapping mapping, KeyPath path) {
    reportUnknownKeys(Schema.of(type), mapping, path);
    return keys(type, mapping, path);
  }

  /** Returns a record whose keys are in {@code mapping}, perhaps beside others. */
  private <T extends Record> @Nullable T keys(Class<T> type, Value.Mapping mapping, KeyPath path) {
    Schema<T> schema = Schema.of(type);
    @Nullable Object[] values = new Object[schema.keys().size()];
    boolean complete = true;
    for (int i = 0; i < values.length; i++) {
      KeySpec spec = schema.keys().get(i);
      values[i] = spec.key().inline() ? inline(spec, mapping, path) : checked(spec, mapping, path);
      complete &= values[i] != null || (mapping.get(spec.name()) == null && spec.isOptional());
    }
    if (!complete) {
      return null;
    }
    try {
      T made = schema.newInstance(values);
      for (ConfigProblem mistake : schema.mistakes(made, values, key -> mapping.get(key) != null)) {
        KeyPath full = path.child(mistake.key());
        problems.mistake(tree.nearest(full), full, mistake.message());
      }
      return made;
    } catch (ConfigException e) {
      report(e.problems(), path);
      return null;
    }
  }

  private @Nullable Object inline(KeySpec spec, Value.Mapping mapping, KeyPath path) {
    if (spec.type() instanceof Class<?> section) {
      return keys(section.asSubclass(Record.class), mapping, path);
    }
    Map<Object, Object> bound = new LinkedHashMap<>();
    Map<Object, KeySpec> constants = spec.constants();
    constants.forEach(
        (constant, key) -> {
          Object value = checked(key, mapping, path);
          if (value != null) {
            bound.put(constant, value);
          }
        });
    return bound.size() == constants.size() ? bound : null;
  }

  /** Returns a value within its bounds. */
  private @Nullable Object checked(KeySpec spec, Value.Mapping mapping, KeyPath path) {
    KeyPath full = path.child(spec.name());
    Object value = component(spec, mapping.get(spec.name()), mapping, full);
    String violation = value == null ? null : spec.violation(value);
    if (violation != null) {
      problems.error(tree.nearest(full), full, violation);
      return null;
    }
    return value;
  }

  private void reportUnknownKeys(Schema<?> schema, Value.Mapping mapping, KeyPath path) {
    mapping
        .entries()
        .forEach(
            (key, entry) -> {
              if (schema.names().contains(key)) {
                return;
              }
              UnknownKey unknown =
                  schema.unknownKeysTolerated()
                      ? UnknownKey.of(key, schema.names())
                      : new UnknownKey(
                          UnknownKey.Kind.MISTAKE, "unknown key; " + hint(key, schema.names()));
              if (unknown.kind() == UnknownKey.Kind.MISTAKE) {
                problems.error(entry.keyOrigin(), path.child(key), unknown.message());
              } else {
                problems.tolerated(entry.keyOrigin(), path.child(key), unknown.message());
              }
            });
  }

  private static String hint(String key, List<String> known) {
    if (key.startsWith("//")) {
      return "comments begin with #";
    }
    return Suggestion.of(key, known).orElse("known here: " + String.join(", ", known))
        + invisible(key);
  }

  /** Tells of a character that looks like a space. */
  private static String invisible(String text) {
    return text.indexOf(NO_BREAK_SPACE) < 0 ? "" : "; it contains a no-break space";
  }

  /** The refusals of a record's constructor, whose keys are relative to the record. */
  private void report(List<ConfigProblem> refusals, KeyPath path) {
    for (ConfigProblem refusal : refusals) {
      KeyPath full = path.resolve(KeyPath.parse(refusal.key()));
      problems.error(tree.nearest(full), full, refusal.message());
    }
  }

  private @Nullable Object component(
      KeySpec spec, @Nullable Value written, Value.Mapping section, KeyPath path) {
    if (written != null) {
      reportMisplaced(spec, written, section, path);
      return spec.key().bytes()
          ? single(spec.form(), written, path)
          : value(spec.type(), written, path);
    }
    if (spec.hasFallback()) {
      return spec.fallback();
    }
    if (spec.isSection()) {
      return value(spec.type(), Value.Mapping.empty(), path);
    }
    if (spec.isRequired()) {
      problems.error(tree.nearest(path), path, "missing; " + spec.key().doc());
    }
    return null;
  }

  private void reportMisplaced(KeySpec spec, Value written, Value.Mapping section, KeyPath path) {
    if (!(written.origin() instanceof Origin.Default)
        && section.get("type") instanceof Value.Scalar type
        && !spec.isFor(type.text())) {
      problems.error(
          written.origin(),
          path,
          "has no meaning for type "
              + type.text()
              + "; it applies only to "
              + String.join(", ", spec.key().onlyFor()));
    }
  }

  private @Nullable Object value(Type type, Value written, KeyPath path) {
    if (type == Object.class) {
      return written.toPlain();
    }
    if (type instanceof ParameterizedType generic) {
      Type[] parameters = generic.getActualTypeArguments();
      return parameters.length == 1
          ? list(parameters[0], written, path)
          : map(parameters[1], written, path);
    }
    Class<?> plain = (Class<?>) type;
    if (Schema.isSection(plain)) {
      return written instanceof Value.Mapping mapping
          ? record(plain.asSubclass(Record.class), mapping, path)
          : unexpected("keys with values", written, path);
    }
    return plain == Secret.class
        ? secret(written, path)
        : single(TextForm.of(plain), written, path);
  }

  /** Returns a list; a single text is a list of one. */
  private @Nullable Object list(Type itemType, Value written, KeyPath path) {
    if (written instanceof Value.Sequence sequence) {
      return items(itemType, sequence.items(), path);
    }
    boolean ofSections = itemType instanceof Class<?> plain && Schema.isSection(plain);
    boolean isBroken = itemType == String.class && faultOf(written) != null; // Any text would do.
    return written instanceof Value.Scalar && !ofSections && !isBroken
        ? items(itemType, List.of(written), path)
        : unexpected("a list", written, path);
  }

  private @Nullable Object items(Type itemType, List<Value> items, KeyPath path) {
    List<Object> bound = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      Object item = value(itemType, items.get(i), path.item(i));
      if (item != null) {
        bound.add(item);
      }
    }
    return bound.size() == items.size() ? Collections.unmodifiableList(bound) : null;
  }

  private @Nullable Object map(Type valueType, Value written, KeyPath path) {
    if (!(written instanceof Value.Mapping mapping)) {
      return unexpected("keys with values", written, path);
    }
    Map<String, Object> bound = new LinkedHashMap<>();
    int failed = 0;
    for (Map.Entry<String, Value.Entry> entry : mapping.entries().entrySet()) {
      Object value = value(valueType, entry.getValue().value(), path.child(entry.getKey()));
      if (value == null && valueType == Object.class) {
        continue;
      }
      if (value == null) {
        failed++;
      } else {
        bound.put(entry.getKey(), value);
      }
    }
    return failed == 0 ? Collections.unmodifiableMap(bound) : null;
  }

  private @Nullable Object single(TextForm form, Value written, KeyPath path) {
    if (!(written instanceof Value.Scalar scalar) || scalar.absent()) {
      Object wordForWord = wordForWord(form, written.written());
      return wordForWord != null
          ? wordForWord
          : unexpected("a single value (" + form.noun() + ")", written, path);
    }
    try {
      return form.parse().apply(scalar.text());
    } catch (IllegalArgumentException e) {
      problems.error(
          scalar.origin(),
          path,
          "'" + scalar.text() + "' " + e.getMessage() + invisible(scalar.text()));
      return null;
    }
  }

  /** A list or mapping may have been meant as a text. */
  private static @Nullable Object wordForWord(TextForm form, @Nullable String text) {
    try {
      return text == null ? null : form.parse().apply(text);
    } catch (IllegalArgumentException other) {
      return null;
    }
  }

  private @Nullable Object secret(Value written, KeyPath path) {
    return switch (written) {
      case Value.Scalar scalar when !scalar.absent() -> literal(scalar.text(), scalar, path);
      case Value.Mapping mapping
          when mapping.entries().keySet().equals(Set.of("file"))
              && mapping.get("file") instanceof Value.Scalar file ->
          secretFile(file, path.child("file"));
      case Value.Scalar _, Value.Mapping _, Value.Sequence _ -> {
        String text = written.written();
        yield text == null || hasKeys(written)
            ? unexpected("a string or {file: PATH}", written, path)
            : literal(text, written, path);
      }
    };
  }

  /**
   * Returns a secret that is the text itself, which nobody expects something else to take the place
   * of.
   */
  private Secret literal(String text, Value written, KeyPath path) {
    Placeholder.in(text)
        .or(() -> LIKE_FILE.matcher(text).matches() ? Optional.of(NO_FILE) : Optional.empty())
        .ifPresent(message -> problems.error(written.origin(), path, message));
    return Secret.of(text);
  }

  /** Returns whether somebody has written keys with values, perhaps with a slip in {@code file}. */
  private static boolean hasKeys(Value written) {
    return written instanceof Value.Mapping mapping
        && mapping.entries().keySet().stream().anyMatch(key -> mapping.get(key) != null);
  }

  private @Nullable Secret secretFile(Value.Scalar written, KeyPath path) {
    if (!(single(TextForm.of(Path.class), written, path) instanceof Path file)) {
      return null;
    }
    try {
      String text = LINE_END.matcher(TextFile.read(file)).replaceFirst("");
      if (text.isBlank()) {
        problems.error(
            written.origin(), path, "'" + file + "' is empty; write the secret into this file");
        return null;
      }
      return Secret.from(file, text);
    } catch (IOException e) {
      problems.error(
          written.origin(), path, "'" + file + "' cannot be read: " + FileTrouble.reason(e));
      return null;
    }
  }

  private static Value.@Nullable Fault faultOf(Value written) {
    return written instanceof Value.Scalar scalar ? scalar.fault() : null;
  }

  private @Nullable Object unexpected(String expected, Value found, KeyPath path) {
    Value.Fault fault = faultOf(found);
    if (fault != null) {
      problems.error(fault.origin(), path, fault.message());
      return null;
    }
    problems.error(found.origin(), path, "expected " + expected + ", found " + found.noun());
    return null;
  }
}
