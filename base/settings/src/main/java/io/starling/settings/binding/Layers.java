package io.starling.settings.binding;

import io.starling.settings.ConfigException;
import io.starling.settings.FileTrouble;
import io.starling.settings.Origin;
import io.starling.settings.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is written in several places, each layer over those before it, and binds the whole.
 *
 * <pre>{@code
 * Bound<Configuration> bound =
 *     new Layers(false)
 *         .file(Path.of("starling.yaml"))
 *         .environment("STARLING__", System.getenv())
 *         .settings(List.of("limits.nesting=32"))
 *         .defaults("metrics: {enabled: true}")
 *         .bind(Configuration.class);
 * }</pre>
 *
 * <p>Nothing is thrown before {@link #bind}, which reports all problems at once.
 */
public final class Layers {
  private final Problems problems;
  private final TextKeys textKeys;
  private final List<String> unread = new ArrayList<>();
  private Value.Mapping tree = Value.Mapping.empty();

  /** False if a file could not be read. Its keys must then not be reported as missing. */
  private boolean complete = true;

  /** Starts without a layer, and with the string keys of the parts that are bound later. */
  public Layers(boolean strict, TextKeys textKeys) {
    this.problems = new Problems(strict);
    this.textKeys = textKeys;
  }

  /** Adds a YAML or JSON file as the top layer. */
  public Layers file(Path file) {
    try {
      return document(file.toString(), TextFile.read(file));
    } catch (IOException e) {
      problems.error(null, KeyPath.ROOT, file + ": cannot be read: " + FileTrouble.reason(e));
      complete = false;
      return this;
    }
  }

  /** Adds YAML or JSON text as the top layer. Messages call it {@code name}. */
  public Layers document(String name, String text) {
    Value.@Nullable Mapping document = YamlReader.of(name, textKeys, problems).document(text);
    if (document == null) {
      complete = false;
    } else {
      tree = tree.overlaidWith(document);
    }
    return this;
  }

  /**
   * Adds the variables that begin with {@code prefix} as the top layer: {@code
   * STARLING__LISTENERS__ADMIN_HTTP__BIND} is {@code listeners.admin-http.bind}.
   */
  public Layers environment(String prefix, Map<String, String> environment) {
    new TreeMap<>(environment)
        .forEach(
            (variable, value) -> {
              if (variable.startsWith(prefix)) {
                Origin origin = new Origin.Environment(variable);
                String name = variable.substring(prefix.length()).toLowerCase(Locale.ROOT);
                List<String> levels = List.of(name.replace('_', '-').split("--", -1));
                if (levels.contains("")) {
                  problems.error(
                      origin,
                      KeyPath.ROOT,
                      "has an empty part between its double underscores; write it like "
                          + prefix
                          + "LIMITS__NESTING");
                } else {
                  put(new KeyPath(levels), withoutReturn(value), origin);
                }
              } else if (variable.startsWith(prefix.substring(0, prefix.length() - 1))) {
                unread.add(variable);
              }
            });
    return this;
  }

  /** An environment file written on Windows leaves a carriage return after each value. */
  private static String withoutReturn(String value) {
    return value.endsWith("\r") ? value.substring(0, value.length() - 1) : value;
  }

  /** Warns of variables that have a single underscore where a key needs two. */
  private void warnOfUnread(Schema<?> schema) {
    for (String variable : unread) {
      int prefix = variable.indexOf('_') + 1;
      String name = variable.substring(prefix).toLowerCase(Locale.ROOT).replaceAll("_+", "-");
      KeyPath meant = DashedKey.in(schema, name);
      if (meant != null) {
        problems.tolerated(
            new Origin.Environment(variable),
            KeyPath.ROOT,
            "is ignored; to set "
                + meant
                + ", write "
                + variable.substring(0, prefix)
                + "_"
                + String.join("__", meant.segments()).replace('-', '_').toUpperCase(Locale.ROOT));
      }
    }
  }

  /** Adds {@code key.path=value} arguments as the top layer. For a repeated key, the last wins. */
  public Layers settings(List<String> settings) {
    for (String setting : settings) {
      int equals = setting.indexOf('=');
      String key = equals < 0 ? setting : setting.substring(0, equals);
      Origin origin = new Origin.CommandLine(key);
      if (equals < 0) {
        problems.error(origin, KeyPath.ROOT, "has no value; write it like key.path=value");
        continue;
      }
      try {
        put(KeyPath.parse(key), setting.substring(equals + 1), origin);
      } catch (IllegalArgumentException e) {
        problems.error(origin, KeyPath.ROOT, String.valueOf(e.getMessage()));
      }
    }
    return this;
  }

  /** Adds built-in defaults as the bottom layer. */
  public Layers defaults(String yaml) {
    Origin origin = new Origin.Default();
    if (new YamlReader(origin, KeyPath.ROOT, textKeys, problems).value("{" + yaml + "}")
        instanceof Value.Mapping below) {
      tree = below.overlaidWith(tree);
    }
    return this;
  }

  /** Returns the text that is written for a key, in any layer so far; null when there is none. */
  public @Nullable String textAt(String key) {
    return tree.find(KeyPath.parse(key)) instanceof Value.Scalar scalar && !scalar.absent()
        ? scalar.text()
        : null;
  }

  /**
   * Merges the list of mappings in a YAML or JSON file into a top-level list. Mappings with the
   * same {@code identity} become one, and their lists are concatenated. Any other key may occur in
   * only one of them.
   *
   * @param section the key of the top-level list
   */
  public Layers joinItems(String section, String identity, Path file) {
    try {
      List<Value> items =
          YamlReader.of(file.toString(), textKeys, problems).list(TextFile.read(file));
      if (items != null) {
        Value.Mapping joined = tree.joined(section, identity, items, problems);
        tree = joined;
        return this;
      }
    } catch (IOException e) {
      problems.error(null, KeyPath.ROOT, file + ": cannot be read: " + FileTrouble.reason(e));
    }
    complete = false;
    return this;
  }

  /** Reports the blank keys that need a value in a top-level list of realms. */
  public Layers checkRealms(String section) {
    Value realms = tree.get(section);
    if (realms != null) {
      EmptyKeys.report("", realms, KeyPath.ROOT.child(section), problems);
    }
    return this;
  }

  /** Returns whether any layer so far sets a top-level key. */
  public boolean has(String section) {
    return tree.get(section) != null;
  }

  /** Returns the keys that the layers so far set in a top-level section. */
  public Set<String> keysIn(String section) {
    return tree.get(section) instanceof Value.Mapping mapping
        ? Set.copyOf(mapping.entries().keySet())
        : Set.of();
  }

  /**
   * Binds all layers to a record.
   *
   * @throws ConfigException with all errors
   */
  public <T extends Record> Bound<T> bind(Class<T> type) {
    if (!complete) {
      problems.throwIfAny();
    }
    warnOfUnread(Schema.of(type));
    T bound = new ConfigBinder(problems).locate(tree).tryBind(type);
    problems.throwIfAny();
    if (bound == null) {
      throw new IllegalStateException("binding failed without a reason");
    }
    return new Bound<>(bound, tree, problems.warnings(), problems.mistakes());
  }

  private void put(KeyPath path, String text, Origin origin) {
    if (path.hasItems()) {
      problems.error(
          origin, path, "a single list item cannot be set; set the whole list: key=[a, b]");
      return;
    }
    Value value = new YamlReader(origin, path, textKeys, problems).value(text);
    for (String segment : path.segments().reversed()) {
      value = Value.Mapping.of(segment, value);
    }
    tree = tree.overlaidWith((Value.Mapping) value);
  }
}
