package io.starling.connectors.openapi;

import static io.starling.wamp.message.Untyped.list;
import static io.starling.wamp.message.Untyped.object;

import io.starling.kit.schema.Subschemas;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts the schemas of one operation's arguments into JSON Schema 2020-12. Referenced schemas
 * become {@code $defs} and are never inlined, so recursion is harmless.
 *
 * <p>The result may accept more than the service does, but not less: the service has the last word.
 */
final class Schemas {

  private static final Set<String> KEPT =
      Set.of(
          "type",
          "enum",
          "const",
          "format",
          "default",
          "title",
          "description",
          "deprecated",
          "minimum",
          "maximum",
          "multipleOf",
          "minLength",
          "maxLength",
          "minItems",
          "maxItems",
          "uniqueItems",
          "minProperties",
          "maxProperties");
  private static final Set<String> TYPES =
      Set.of("object", "array", "string", "number", "integer", "boolean", "null");
  static final int DESCRIPTION_MAX = 300;

  private final References references;
  private final int depthMax;
  private final Consumer<String> notes;
  private final Map<String, String> names = new HashMap<>();
  private final Deque<Pending> pending = new ArrayDeque<>();

  private record Pending(String name, Object schema, int depth) {}

  /** Schemas that are nested deeper than {@code depthMax} accept any value. */
  Schemas(References references, int depthMax, Consumer<String> notes) {
    this.references = references;
    this.depthMax = depthMax;
    this.notes = notes;
  }

  Map<String, Object> convert(@Nullable Object schema) {
    return convert(schema, 0);
  }

  /** Returns all schemas that the converted ones refer to, by name. */
  Map<String, Object> definitions() {
    Map<String, Object> definitions = new LinkedHashMap<>();
    for (Pending next = pending.poll(); next != null; next = pending.poll()) {
      definitions.put(next.name, convert(next.schema, next.depth));
    }
    return definitions;
  }

  private Map<String, Object> convert(@Nullable Object value, int depth) {
    Map<?, ?> schema = object(value);
    Map<String, Object> converted = new LinkedHashMap<>();
    if (depth > depthMax) {
      return converted;
    }
    schema.forEach((key, member) -> copy(String.valueOf(key), member, converted));
    if (schema.get("$ref") instanceof String reference) {
      refer(reference, depth, converted);
    }
    addBound(schema, "exclusiveMinimum", "minimum", converted);
    addBound(schema, "exclusiveMaximum", "maximum", converted);
    object(Subschemas.map(keptParts(schema), (_, part) -> convert(part, depth + 1)))
        .forEach((keyword, parts) -> converted.put(keyword.toString(), parts));
    return Boolean.TRUE.equals(schema.get("nullable"))
            || Boolean.TRUE.equals(schema.get("x-nullable"))
        ? nullable(converted)
        : converted;
  }

  private void copy(String key, @Nullable Object value, Map<String, Object> converted) {
    if (value == null
        || !KEPT.contains(key)
        || (value instanceof String type && key.equals("type") && !TYPES.contains(type))) {
      return;
    }
    converted.put(
        key,
        key.equals("description")
            ? shortened(value.toString(), DESCRIPTION_MAX)
            : references.files().asWritten(value));
  }

  static String shortened(String text, int max) {
    String stripped = text.strip();
    return stripped.codePointCount(0, stripped.length()) <= max
        ? stripped
        : stripped.substring(0, stripped.offsetByCodePoints(0, max)) + "...";
  }

  private void refer(String reference, int depth, Map<String, Object> converted) {
    try {
      if (!names.containsKey(reference)) {
        Object target = references.target(reference);
        references.follow(target);
        String name =
            Names.unique(
                reference.replaceAll(".*/|\\.(ya?ml|json)#?$", "").replaceAll("[^\\w.-]", "_"),
                names.values());
        names.put(reference, name);
        pending.add(new Pending(name, target, depth + 1));
      }
      converted.put("$ref", "#/$defs/" + names.get(reference));
    } catch (Inexpressible unresolved) {
      notes.accept(
          "a part of the schema is left out, so it accepts any value: " + unresolved.getMessage());
    }
  }

  /** OpenAPI 3.0 has a flag next to the bound, where JSON Schema has the bound itself. */
  private static void addBound(
      Map<?, ?> schema, String exclusive, String inclusive, Map<String, Object> converted) {
    Object bound =
        Boolean.TRUE.equals(schema.get(exclusive))
            ? converted.remove(inclusive)
            : schema.get(exclusive);
    if (bound instanceof Number) {
      converted.put(exclusive, bound);
    }
  }

  /** Returns the keywords about fields, items and alternatives that the import keeps. */
  private Map<String, Object> keptParts(Map<?, ?> schema) {
    Map<String, @Nullable Object> properties = new LinkedHashMap<>();
    object(schema.get("properties"))
        .forEach((name, it) -> properties.put(String.valueOf(name), it));
    Map<String, Object> kept = new LinkedHashMap<>();
    if (!properties.isEmpty()) {
      kept.put("properties", properties);
    }
    kept.put(
        "required",
        list(schema.get("required")).stream()
            .filter(name -> !isReadOnly(properties.get(String.valueOf(name))))
            .distinct()
            .toList());
    if (schema.get("items") instanceof Map<?, ?> items && !schema.containsKey("prefixItems")) {
      kept.put("items", items);
    }
    if (schema.get("additionalProperties") instanceof Map<?, ?> others
        && !schema.containsKey("patternProperties")) {
      kept.put("additionalProperties", others);
    }
    // Alternatives that a discriminator or a dropped keyword separates would overlap in oneOf.
    kept.put("anyOf", list(schema.get(schema.containsKey("oneOf") ? "oneOf" : "anyOf")));
    kept.put("allOf", list(schema.get("allOf")));
    kept.values().removeIf(List.of()::equals);
    return kept;
  }

  /** Returns whether a property occurs only in responses. */
  boolean isReadOnly(@Nullable Object property) {
    try {
      return Boolean.TRUE.equals(object(property).get("readOnly"))
          || Boolean.TRUE.equals(references.follow(property).get("readOnly"));
    } catch (Inexpressible unresolved) {
      return false;
    }
  }

  private static Map<String, Object> nullable(Map<String, Object> schema) {
    if (!(schema.get("type") instanceof String type)
        || schema.containsKey("$ref")
        || schema.containsKey("anyOf")
        || schema.containsKey("allOf")) {
      return new LinkedHashMap<>(
          Map.of("anyOf", List.of(schema, new HashMap<>(Map.of("type", "null")))));
    }
    schema.put("type", type.equals("null") ? type : List.of(type, "null"));
    if (schema.get("enum") instanceof List<?> values
        && values.stream().allMatch(Objects::nonNull)) {
      List<@Nullable Object> withNull = new ArrayList<>(values);
      withNull.add(null);
      schema.put("enum", withNull);
    }
    return schema;
  }
}
