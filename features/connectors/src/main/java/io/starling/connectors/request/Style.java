package io.starling.connectors.request;

import io.starling.documents.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How a list or an object is written as a parameter (OpenAPI 3.1, "Style Values"). */
public enum Style {
  SIMPLE("simple"),
  LABEL("label"),
  MATRIX("matrix"),
  /** Like {@link #FORM}, but an object's members stay below the name, in brackets. */
  PLAIN("plain"),
  FORM("form"),
  SPACE_DELIMITED("spaceDelimited"),
  PIPE_DELIMITED("pipeDelimited"),
  DEEP_OBJECT("deepObject"),
  /** For a parameter that OpenAPI describes with {@code content} instead of a style. */
  JSON("json");

  private final String label;

  Style(String label) {
    this.label = label;
  }

  /** Returns the name in documents. */
  public String label() {
    return label;
  }

  /** Writes a value for a path or a header. The function escapes the caller's strings. */
  String text(String name, Object value, boolean explode, UnaryOperator<String> escape) {
    if (this == JSON) {
      return escape.apply(Json.write(value));
    }
    if (this == MATRIX) {
      return ";" + String.join(";", FORM.pairs(name, value, explode));
    }
    String separator = this == LABEL && explode ? "." : ",";
    return (this == LABEL ? "." : "") + joined(value, separator, explode ? "=" : ",", escape);
  }

  /** Writes a value as escaped {@code name=value} pairs, for a query, a form or cookies. */
  List<String> pairs(String name, Object value, boolean explode) {
    List<String> pairs = new ArrayList<>();
    if (this == JSON) {
      pairs.add(pair(name, Json.write(value)));
    } else if (this == DEEP_OBJECT
        || isNested(value)
        || (this == PLAIN && explode && value instanceof Map)) {
      addDeep(name, value, pairs);
    } else if (explode && value instanceof List<?> list) {
      list.stream().filter(Objects::nonNull).forEach(item -> pairs.add(pair(name, item)));
    } else if (explode && value instanceof Map<?, ?> map) {
      map.forEach((key, member) -> addDeep(String.valueOf(key), member, pairs));
    } else {
      String separator = this == SPACE_DELIMITED ? "%20" : this == PIPE_DELIMITED ? "%7C" : ",";
      pairs.add(Percent.encode(name) + "=" + joined(value, separator, separator, Percent::encode));
    }
    return pairs;
  }

  /**
   * Refuses an object whose members would become parameters that the document sets itself.
   *
   * @param taken the names of all parameters in the same query, form or cookie header
   */
  void refuseOverrides(String name, Object value, boolean explode, Collection<?> taken) {
    boolean spreads =
        explode && (this == FORM || this == SPACE_DELIMITED || this == PIPE_DELIMITED);
    if (spreads && value instanceof Map<?, ?> members) {
      for (Object key : members.keySet()) {
        String member = baseName(key);
        if (!member.equalsIgnoreCase(name)
            && taken.stream().map(Style::baseName).anyMatch(member::equalsIgnoreCase)) {
          throw new IllegalArgumentException("its member " + member + " is another parameter");
        }
      }
    }
  }

  /** Many servers read {@code a[b]} as a part of {@code a}. */
  private static String baseName(Object name) {
    return name.toString().split("\\[", -1)[0].strip();
  }

  /** OpenAPI leaves nested values undefined. Most servers read them with brackets. */
  private static boolean isNested(Object value) {
    return value instanceof List<?> list
        ? list.stream().anyMatch(Style::isComposite)
        : value instanceof Map<?, ?> map && map.values().stream().anyMatch(Style::isComposite);
  }

  static boolean isComposite(@Nullable Object value) {
    return value instanceof List || value instanceof Map;
  }

  private static void addDeep(String name, @Nullable Object value, List<String> pairs) {
    switch (value) {
      case null -> {}
      case Map<?, ?> map ->
          map.forEach((key, member) -> addDeep(name + "[" + key + "]", member, pairs));
      case List<?> list -> {
        for (int i = 0; i < list.size(); i++) {
          addDeep(name + "[" + i + "]", list.get(i), pairs);
        }
      }
      default -> pairs.add(pair(name, value));
    }
  }

  private static String pair(String name, Object value) {
    return Percent.encode(name) + "=" + Percent.encode(scalar(value));
  }

  private static String joined(
      Object value, String separator, String afterKey, UnaryOperator<String> escape) {
    return switch (value) {
      case List<?> list ->
          list.stream().map(Style::scalar).map(escape).collect(Collectors.joining(separator));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(
                  member ->
                      escape.apply(scalar(member.getKey()))
                          + afterKey
                          + escape.apply(scalar(member.getValue())))
              .collect(Collectors.joining(separator));
      default -> escape.apply(scalar(value));
    };
  }

  static String scalar(@Nullable Object value) {
    if (value instanceof String || value instanceof Number || value instanceof Boolean) {
      return value.toString();
    }
    throw new IllegalArgumentException("expected a string, a number or a boolean");
  }
}
