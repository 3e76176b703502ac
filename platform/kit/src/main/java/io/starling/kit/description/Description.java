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
 * @param name that agents call it by; null for one that is made of its URI
 * @param title for people; empty when there is none
 * @param text what it is good for; empty when there is none
 * @param arguments a JSON Schema of an object; null when nothing is said of them
 * @param positional the arguments that the procedure takes by their places
 * @param result a JSON Schema; null when nothing is said of it
 * @param hints of MCP for tools
 * @param uri of a resource, with names in braces where it stands for many; null for one that is
 *     made of its own
 * @param mediaType of a resource, or of a binary result; null when nothing is said of it
 * @param speaksMcp whether the procedure gives and takes what MCP has
 * @param server whose tool it is in turn; null for a procedure of somebody here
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

  /** Reads one, and adds what is wrong with it to the faults. */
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
