package io.starling.kit.schema;

import io.starling.wamp.message.Untyped;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loosens a schema to the keywords that other programs' validators agree on. */
public final class PortableForm {

  private static final Set<String> TYPES =
      Set.of("array", "boolean", "integer", "null", "number", "object", "string");

  /** Longer chains of references are treated as cycles. */
  private static final int REFERENCES_MAX = 32;

  private PortableForm() {}

  /**
   * Returns a schema that allows at least the values that the router accepts, whether a validator
   * reads it as draft 7 or as 2020-12.
   */
  public static Object of(Object schema) {
    Object portable = portable(StandardForm.of(schema));
    return Subschemas.withReferences(portable, it -> leadsToSchema(portable, it) ? it : null);
  }

  private static Object portable(@Nullable Object schema) {
    if (!(schema instanceof Map)) {
      return !Boolean.FALSE.equals(schema);
    }
    Map<String, Object> keywords = new LinkedHashMap<>(Untyped.members(schema));
    // Without their omitted keywords, several alternatives can match.
    keywords.computeIfAbsent("anyOf", _ -> keywords.get("oneOf"));
    if (keywords.containsKey("patternProperties")) {
      keywords.remove("additionalProperties");
    }
    if (keywords.containsKey("prefixItems")) {
      keywords.remove("items"); // Draft 7 applies it to the prefix too.
    }
    keywords.entrySet().removeIf(it -> !isPortable(it.getKey(), it.getValue()));
    keywords.computeIfPresent("type", (_, type) -> withNonFiniteNumbers(type));
    return Subschemas.map(keywords, (_, part) -> portable(part));
  }

  /**
   * Omits what validators judge differently, such as formats, patterns and the lengths of binary
   * values. It also omits keywords such as {@code not}, which a looser subschema makes stricter.
   * The value is checked because no meta-schema covers every part of a schema.
   */
  private static boolean isPortable(String keyword, @Nullable Object value) {
    return switch (keyword) {
      case "const", "default", "examples", "deprecated" -> true;
      case "$ref", "title", "description", "contentEncoding", "contentMediaType" ->
          value instanceof String;
      case "type" -> names(value).allMatch(it -> it instanceof String && TYPES.contains(it));
      case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "minItems", "maxItems" ->
          value instanceof Number;
      case "enum", "required", "allOf", "anyOf", "prefixItems" ->
          value instanceof List<?> list && !list.isEmpty();
      case "properties", "$defs", "definitions" -> value instanceof Map;
      case "items", "additionalProperties" -> value instanceof Map || value instanceof Boolean;
      default -> false;
    };
  }

  /** JSON has null for NaN and infinity, which the router accepts as numbers. */
  private static Object withNonFiniteNumbers(Object type) {
    return names(type).anyMatch("number"::equals)
        ? Stream.concat(names(type), Stream.of("null")).distinct().toList()
        : type;
  }

  private static Stream<?> names(@Nullable Object type) {
    return type instanceof List<?> list ? list.stream() : Stream.of(type);
  }

  private static boolean leadsToSchema(Object root, String reference) {
    Object target = JsonPointers.resolve(root, reference);
    for (int i = 0; i < REFERENCES_MAX; i++) {
      if (!(Untyped.members(target).get("$ref") instanceof String next)) {
        return target instanceof Map || target instanceof Boolean;
      }
      target = JsonPointers.resolve(root, next);
    }
    return false;
  }
}
