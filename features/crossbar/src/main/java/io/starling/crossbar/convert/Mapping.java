package io.starling.crossbar.convert;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A mapping of the converted configuration, in the order of its keys. It prints in the style of
 * hand-written YAML, with one line for each short entry, because users will maintain the file.
 */
final class Mapping {

  private static final int LINE = 140;
  private static final Pattern PLAIN =
      Pattern.compile("(?!(?i:true|false|null|yes|no|on|off)$)[A-Za-z/][A-Za-z0-9_./-]*");

  private final Map<String, Object> entries = new LinkedHashMap<>();

  static Mapping of(String key, @Nullable Object value) {
    return new Mapping().with(key, value);
  }

  /** Sets a key, unless the value is null. */
  Mapping with(String key, @Nullable Object value) {
    if (value != null) {
      entries.put(key, value);
    }
    return this;
  }

  /** Sets a key, unless the list is empty. */
  Mapping withAny(String key, Collection<?> values) {
    return with(key, values.isEmpty() ? null : values);
  }

  /** Sets a key, unless the mapping is empty. */
  Mapping withAny(String key, Mapping value) {
    return with(key, value.entries.isEmpty() ? null : value);
  }

  String toYaml() {
    StringBuilder yaml = new StringBuilder();
    appendBlock(yaml, "", "");
    return yaml.toString();
  }

  private void appendBlock(StringBuilder yaml, String firstIndent, String indent) {
    String start = firstIndent;
    for (Map.Entry<String, Object> entry : entries.entrySet()) {
      yaml.append(start).append(flow(entry.getKey())).append(':');
      appendValue(yaml, entry.getValue(), indent + "  ");
      start = indent;
    }
  }

  private static void appendValue(StringBuilder yaml, Object value, String indent) {
    if (value instanceof Mapping mapping && !mapping.fitsOneLine()) {
      mapping.appendBlock(yaml.append('\n'), indent, indent);
    } else if (value instanceof Collection<?> list
        && list.stream().anyMatch(Mapping.class::isInstance)) {
      yaml.append('\n');
      for (Object item : list) {
        if (item instanceof Mapping mapping && !mapping.fitsOneLine()) {
          mapping.appendBlock(yaml, indent + "- ", indent + "  ");
        } else {
          yaml.append(indent).append("- ").append(flow(item)).append('\n');
        }
      }
    } else {
      yaml.append(' ').append(flow(value)).append('\n');
    }
  }

  private boolean fitsOneLine() {
    String line = flow(this);
    return line.length() <= LINE && line.lastIndexOf('{') == 0;
  }

  private static String flow(Object value) {
    return switch (value) {
      case Mapping mapping ->
          mapping.entries.entrySet().stream()
              .map(entry -> flow(entry.getKey()) + ": " + flow(entry.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      case Collection<?> list ->
          list.stream().map(Mapping::flow).collect(Collectors.joining(", ", "[", "]"));
      case Number _, Boolean _ -> value.toString();
      default -> scalar(value.toString());
    };
  }

  private static String scalar(String text) {
    return PLAIN.matcher(text).matches()
        ? text
        : text.codePoints().mapToObj(Mapping::escape).collect(Collectors.joining("", "\"", "\""));
  }

  private static String escape(int character) {
    if (character == '"' || character == '\\') {
      return "\\" + (char) character;
    }
    if ((character >= ' ' && character <= '~') || Character.isLetter(character)) {
      return Character.toString(character);
    }
    return String.format(Locale.ROOT, character > 0xFFFF ? "\\U%08X" : "\\u%04X", character);
  }
}
