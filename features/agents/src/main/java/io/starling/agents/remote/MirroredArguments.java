package io.starling.agents.remote;

import io.starling.kit.schema.Subschemas;
import io.starling.wamp.message.Untyped;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The tool arguments that are repeated in HTTP headers (MCP 2026-07-28, "Custom Headers from Tool
 * Parameters").
 *
 * @param paths the property path of each argument, by header
 */
record MirroredArguments(Map<String, List<String>> paths) {

  private static final String KEY = "x-mcp-header";
  private static final Set<?> TYPES = Set.of("string", "integer", "boolean");
  private static final Pattern TOKEN = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");
  private static final Pattern PLAIN = Pattern.compile("[!-~]([ -~]*[!-~])?");
  private static final String ENCODED = "=?base64?";

  /**
   * Finds the {@code x-mcp-header} annotations in an input schema.
   *
   * @throws IllegalArgumentException if one is invalid or misplaced
   */
  static MirroredArguments of(Map<String, ?> schema) {
    Map<String, List<String>> paths = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    collect(schema, List.of(), paths);
    if (count(schema) != paths.size()) {
      throw new IllegalArgumentException(
          KEY
              + " is allowed only for string, integer or boolean properties, each with a"
              + " distinct name");
    }
    return new MirroredArguments(paths);
  }

  private static void collect(
      Map<String, ?> schema, List<String> above, Map<String, List<String>> paths) {
    Untyped.dict(schema.get("properties"))
        .forEach(
            (name, each) -> {
              Map<String, @Nullable Object> property = Untyped.dict(each);
              List<String> path = new ArrayList<>(above);
              path.add(name);
              if (property.get(KEY) instanceof String header
                  && TOKEN.matcher(header).matches()
                  && TYPES.contains(String.valueOf(property.get("type")))) {
                paths.put(header, path);
              }
              collect(property, path, paths);
            });
  }

  private static int count(Object schema) {
    return (schema instanceof Map<?, ?> keywords
                && keywords.containsKey(KEY)
                && !(keywords.get(KEY) instanceof Map)
            ? 1
            : 0)
        + Subschemas.of(schema).values().stream().mapToInt(MirroredArguments::count).sum();
  }

  Map<String, String> headers(Map<String, ?> arguments) {
    Map<String, String> headers = new LinkedHashMap<>();
    paths.forEach(
        (header, path) -> {
          Object value = arguments;
          for (String name : path) {
            value = value instanceof Map<?, ?> map ? map.get(name) : null;
          }
          if (value != null) {
            headers.put("Mcp-Param-" + header, encoded(String.valueOf(value)));
          }
        });
    return headers;
  }

  /** Returns a string as a header value, in Base64 if necessary. */
  static String encoded(String text) {
    boolean looksEncoded = text.toLowerCase(Locale.ROOT).startsWith(ENCODED) && text.endsWith("?=");
    return PLAIN.matcher(text).matches() && !looksEncoded
        ? text
        : ENCODED
            + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))
            + "?=";
  }
}
