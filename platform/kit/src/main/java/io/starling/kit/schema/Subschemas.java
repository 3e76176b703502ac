package io.starling.kit.schema;

import io.starling.documents.expression.Compiler;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the schemas inside a schema. A property or an example can be called {@code $ref} too, so a
 * walk must know which values are schemas.
 */
public final class Subschemas {

  /** The keywords that hold a schema, or a list of schemas. */
  private static final Set<String> DIRECT =
      Set.of(
          ("additionalProperties allOf anyOf contains contentSchema else if items not oneOf"
                  + " prefixItems propertyNames then unevaluatedItems unevaluatedProperties")
              .split(" ", -1));

  /** The keywords that hold schemas by name. */
  private static final Set<String> NAMED =
      Set.of("properties", "patternProperties", "dependentSchemas", "$defs", "definitions");

  private Subschemas() {}

  /** Returns whether a keyword's value consists of schemas. */
  public static boolean holdsSchemas(String keyword) {
    return DIRECT.contains(keyword) || NAMED.contains(keyword);
  }

  /** Passes each direct subschema to an action, after its relative JSON pointer. */
  public static void forEach(Object schema, BiConsumer<String, Object> action) {
    Object _ =
        map(
            schema,
            (pointer, part) -> {
              action.accept(pointer, part);
              return part;
            });
  }

  /** Returns the direct subschemas by their relative JSON pointers. */
  public static Map<String, Object> of(Object schema) {
    Map<String, Object> parts = new LinkedHashMap<>();
    forEach(schema, parts::put);
    return parts;
  }

  /** Returns every {@code $ref} of a schema, at any depth. */
  public static Set<String> references(Object schema) {
    Set<String> found = new LinkedHashSet<>();
    Object _ =
        withReferences(
            schema,
            it -> {
              found.add(it);
              return it;
            });
    return found;
  }

  /** Returns a copy of a schema with every {@code $ref} replaced, or removed for null. */
  public static Object withReferences(
      Object schema, Function<String, @Nullable String> replacement) {
    Object copy = map(schema, (_, part) -> withReferences(part, replacement));
    if (Untyped.members(copy).get("$ref") instanceof String reference) {
      Untyped.members(copy).compute("$ref", (_, _) -> replacement.apply(reference));
    }
    return copy;
  }

  /** Returns a copy of a schema with its direct subschemas replaced. */
  public static Object map(Object schema, BiFunction<String, Object, Object> replacement) {
    if (!(schema instanceof Map)) {
      return schema;
    }
    Map<String, Object> copy = new LinkedHashMap<>(Untyped.members(schema));
    copy.replaceAll(
        (keyword, value) ->
            value != null && holdsSchemas(keyword)
                ? mapKeyword(keyword, value, replacement)
                : value);
    return copy;
  }

  private static Object mapKeyword(
      String keyword, Object value, BiFunction<String, Object, Object> replacement) {
    String pointer = "/" + keyword;
    if (value instanceof List<?> list) {
      List<Object> parts = new ArrayList<>();
      for (Object part : list) {
        parts.add(replacement.apply(pointer + "/" + parts.size(), part));
      }
      return parts;
    }
    if (NAMED.contains(keyword) && value instanceof Map) {
      Map<String, Object> parts = new LinkedHashMap<>(Untyped.members(value));
      parts.replaceAll((name, part) -> replacement.apply(Compiler.pointer(pointer, name), part));
      return parts;
    }
    return replacement.apply(pointer, value);
  }
}
