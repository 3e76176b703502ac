package io.starling.kit.description;

import io.starling.kit.schema.WampSchema;
import io.starling.settings.Severity;
import io.starling.settings.binding.Binder;
import io.starling.settings.binding.Spelling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The description of a procedure or topic, from a callee, a {@code tool} document or a contract.
 * Unknown keys are ignored.
 *
 * @param name the name for agents; null to derive it from the URI
 * @param title a human-readable name; empty if unset
 * @param text what it does; empty if unset
 * @param arguments a JSON Schema of an object; null if unset
 * @param positional the names of the positional arguments
 * @param result a JSON Schema; null if unset
 * @param hints MCP's tool hints
 * @param uri a resource's URI or URI template; null to derive it from the WAMP URI
 * @param mediaType of a resource, or of a binary result; null if unset
 * @param speaksMcp whether the procedure uses raw MCP values
 * @param server the MCP server that provides the tool; null for a local procedure
 */
public record Description(
    Kind kind,
    @Nullable String name,
    String title,
    String text,
    @Nullable Map<String, ?> arguments,
    List<String> positional,
    @Nullable Object result,
    Map<String, Boolean> hints,
    @Nullable String uri,
    @Nullable String mediaType,
    boolean speaksMcp,
    @Nullable String server) {

  /** The maximum length of a {@link #name}. */
  public static final int NAME_MAX = 64;

  private static final Map<String, String> HINTS =
      Map.of(
          "read_only", "readOnlyHint",
          "destructive", "destructiveHint",
          "idempotent", "idempotentHint",
          "open_world", "openWorldHint");

  /** Parses a description, and adds its errors to {@code faults}. */
  @SuppressWarnings("unchecked") // Only values read from a message get here: keys are strings.
  public static Description of(Map<String, ?> document, List<String> faults) {
    Binder binder =
        new Binder(
            (severity, at, message) -> {
              if (severity == Severity.ERROR) {
                faults.add(at + ": " + message);
              }
            });
    DescriptionKeys keys = binder.locate(document).bind(DescriptionKeys.class);
    Map<String, Boolean> hints = new LinkedHashMap<>();
    Spelling.export(keys.hints()).forEach((key, flag) -> hints.put(HINTS.get(key), (Boolean) flag));
    return new Description(
        keys.labels().kind(),
        keys.labels().name(),
        keys.labels().title(),
        keys.labels().description(),
        keys.arguments() == null ? null : (Map<String, ?>) document.get("arguments"), // With nulls.
        Objects.requireNonNullElse(keys.positional(), List.of()).stream()
            .map(String::valueOf)
            .toList(),
        keys.result(),
        hints,
        keys.labels().uri(),
        keys.labels().mediaType(),
        "mcp".equals(keys.format()),
        keys.server());
  }

  /**
   * Reads the schema under a key, within a {@link io.starling.kit.schema.CheckBudget}.
   *
   * @return null if there is none, or after adding its error to the faults
   */
  public static @Nullable WampSchema schema(
      String key, @Nullable Object schema, List<String> faults) {
    try {
      return schema == null ? null : WampSchema.read(schema);
    } catch (IllegalArgumentException unsound) {
      faults.add(key + " " + unsound.getMessage());
      return null;
    }
  }

  /**
   * Returns a payload as the one value that a schema describes: the only argument, a list of
   * several, an object of keywords, or an object of both.
   */
  public static @Nullable Object value(
      List<? extends @Nullable Object> args, Map<String, ? extends @Nullable Object> kwargs) {
    if (!kwargs.isEmpty()) {
      // Sorted, so that all nodes name the same part in a refusal.
      return args.isEmpty() ? kwargs : new TreeMap<>(Map.of("args", args, "kwargs", kwargs));
    }
    return args.size() > 1 ? args : args.isEmpty() ? null : args.getFirst();
  }
}
