package io.starling.agents.offer;

import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.StandardForm;
import io.starling.kit.schema.Subschemas;
import io.starling.wamp.message.Untyped;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a tool's schemas for {@code tools/list}. The official clients discard the whole list if
 * one schema has an unexpected shape or does not compile. They also report a call as failed if
 * their own validator refuses its result.
 */
final class ToolSchemas {

  private static final Set<String> TYPES =
      Set.of("array", "boolean", "integer", "null", "number", "object", "string");

  /** Longer chains of references are treated as cycles. */
  private static final int REFERENCES_MAX = 32;

  private ToolSchemas() {}

  /** Clients check only the shape of an input schema, so the model sees all of its keywords. */
  static Map<String, Object> input(Map<String, ?> schema) {
    Map<String, Object> listed = withObjectProperties(schema);
    listed.put("type", "object");
    return listed;
  }

  /**
   * Returns a schema that allows at least the results that the router accepts, whether a validator
   * reads it as draft 7 or as 2020-12.
   */
  static Map<String, Object> output(Object schema) {
    Object portable = portable(StandardForm.of(schema));
    return withObjectProperties(
        Subschemas.withReferences(portable, it -> leadsToSchema(portable, it) ? it : null));
  }

  private static Map<String, Object> withObjectProperties(Object schema) {
    return Untyped.members(
        Subschemas.map(
            asObject(schema), (at, part) -> at.startsWith("/properties/") ? asObject(part) : part));
  }

  private static Object asObject(Object schema) {
    return schema instanceof Boolean allows
        ? (allows ? Map.of() : Map.of("not", Map.of()))
        : schema;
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
