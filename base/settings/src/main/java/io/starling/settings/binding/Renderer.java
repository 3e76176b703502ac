package io.starling.settings.binding;

import io.starling.settings.ByteSize;
import io.starling.settings.KeySource;
import io.starling.settings.KeySpec;
import io.starling.settings.Origin;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import io.starling.settings.TextForm;
import io.starling.settings.UrlSecrets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes records as YAML: one line for each value, with its origin in a comment. */
final class Renderer {
  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z0-9/._](?:[A-Za-z0-9/._:@+-]*[A-Za-z0-9/._+-])?");
  private static final Pattern OTHER_TYPE =
      Pattern.compile("(?i)null|true|false|[.]?(?:inf|nan)|[0-9.]+(?:e[+-]?[0-9]+)?|0[xo].*");

  /** Returns the tree in which a key was written. */
  private final Function<KeyPath, Value.Mapping> trees;

  private final StringBuilder out = new StringBuilder();

  private Renderer(Function<KeyPath, Value.Mapping> trees) {
    this.trees = trees;
  }

  static String render(Record top, Function<KeyPath, Value.Mapping> trees) {
    Renderer renderer = new Renderer(trees);
    renderer.section(top, KeyPath.ROOT, "", "");
    return renderer.out.toString();
  }

  /** Writes a section's keys. The first line starts with {@code first} instead of the indent. */
  private void section(Record section, KeyPath path, String first, String indent) {
    String lead = first;
    String type = "";
    List<KeySpec> keys = Schema.of(section.getClass()).keys();
    for (int i = 0; i < keys.size(); i++) {
      KeySpec spec = keys.get(i);
      Object value = Schema.read(section, i);
      if (value != null && spec.name().equals("type")) {
        type = TextForm.format(value);
      }
      if (value != null && spec.isFor(type)) {
        switch (value) {
          case Record inline when spec.key().inline() -> section(inline, path, lead, indent);
          case Map<?, ?> inline when spec.key().inline() ->
              spec.constants()
                  .forEach(
                      (constant, key) -> member(spec, key, inline.get(constant), path, indent));
          default -> {
            KeyPath child = path.child(spec.name());
            boolean isComment = spec.key().countsWhenWritten() && isDefault(child);
            entry(spec.name(), shown(spec, value), child, isComment ? indent + "# " : lead, indent);
          }
        }
        lead = indent;
      }
    }
  }

  private void member(
      KeySpec map, KeySpec spec, @Nullable Object value, KeyPath path, String indent) {
    if (value != null) {
      Object shown = shown(spec, value);
      for (KeySource source : map.sources()) {
        shown = source.withoutSecrets(spec.name(), shown);
      }
      entry(spec.name(), shown, path.child(spec.name()), indent, indent);
    }
  }

  /** Returns the value as {@link #flow} writes it. */
  private static Object shown(KeySpec spec, Object value) {
    return spec.key().bytes() ? new ByteSize(((Number) value).longValue()) : value;
  }

  private void entry(String key, Object value, KeyPath path, String lead, String indent) {
    out.append(lead).append(text(key)).append(':');
    switch (value) {
      case Record section when Schema.isSection(section.getClass()) -> {
        out.append('\n');
        section(section, path, indent + "  ", indent + "  ");
      }
      case Map<?, ?> map when !map.isEmpty() -> {
        out.append('\n');
        map.forEach(
            (name, inner) -> {
              String text = name.toString();
              entry(text, inner, path.child(text), indent + "  ", indent + "  ");
            });
      }
      case List<?> list
          when !list.isEmpty()
              && list.getFirst() instanceof Record item
              && Schema.isSection(item.getClass()) -> {
        out.append('\n');
        for (int i = 0; i < list.size(); i++) {
          section((Record) list.get(i), path.item(i), indent + "  - ", indent + "    ");
        }
      }
      default -> out.append(' ').append(flow(value)).append(comment(path)).append('\n');
    }
  }

  private String comment(KeyPath path) {
    Value written = trees.apply(path).find(path);
    return written == null || isDefault(path) ? "" : " # " + written.origin().describe();
  }

  private boolean isDefault(KeyPath path) {
    Value written = trees.apply(path).find(path);
    return written == null || written.origin() instanceof Origin.Default;
  }

  private static String flow(Object value) {
    return switch (value) {
      case List<?> list ->
          list.stream().map(Renderer::flow).collect(Collectors.joining(", ", "[", "]"));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> text(entry.getKey().toString()) + ": " + document(entry))
              .collect(Collectors.joining(", ", "{", "}"));
      case Secret secret -> secret(secret);
      case Boolean _, Number _ -> value.toString();
      default -> text(UrlSecrets.hiddenIn(TextForm.format(value)));
    };
  }

  /** Formats a value of a free-form document, and hides a password of any type. */
  private static String document(Map.Entry<?, ?> entry) {
    return entry.getKey().equals("password")
        ? text(Secret.of("").toString())
        : flow(entry.getValue());
  }

  private static String secret(Secret secret) {
    Path file = secret.file();
    return file == null ? text(secret.toString()) : "{file: " + text(file.toString()) + "}";
  }

  /** Quotes a string, unless YAML would read it unchanged without quotes. */
  private static String text(String text) {
    if (PLAIN.matcher(text).matches() && !OTHER_TYPE.matcher(text).matches()) {
      return text;
    }
    StringBuilder quoted = new StringBuilder("\"");
    text.chars().forEach(character -> quoted.append(escaped((char) character)));
    return quoted.append('"').toString();
  }

  private static String escaped(char character) {
    if (character == '"' || character == '\\') {
      return "\\" + character;
    }
    return Character.isISOControl(character)
        ? "\\u" + HexFormat.of().toHexDigits(character)
        : String.valueOf(character);
  }
}
