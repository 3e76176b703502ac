package io.starling.contracts.schema;

import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.Subschemas;
import io.starling.wamp.message.Untyped;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Replaces keywords that {@link Inclusion} cannot analyze with equivalent ones, where there are
 * any.
 */
final class Simplification {

  private static final String UNEVALUATED = "unevaluatedProperties";

  /** With these, the evaluated fields depend on the value. */
  private static final List<String> VARYING =
      List.of(
          "anyOf", "oneOf", "if", "dependentSchemas", "patternProperties", "additionalProperties");

  private final Object root;
  private final Effort effort = new Effort();

  private Simplification(Object root) {
    this.root = root;
  }

  /** Returns a standalone schema that allows the same values. */
  static Object of(Object schema) {
    Object simple = new Simplification(schema).simplified(schema);
    return Subschemas.references(schema).stream()
            .allMatch(it -> JsonPointers.resolve(simple, it) != null)
        ? simple
        : schema;
  }

  private Object simplified(Object schema) {
    if (!(schema instanceof Map)) {
      return schema;
    }
    Map<String, Object> own =
        Untyped.members(Subschemas.map(schema, (_, part) -> simplified(part)));
    own.remove("propertyNames", Map.of("type", "string"));
    List<Shape> shapes =
        own.containsKey(UNEVALUATED) ? Shape.of(root, List.of(schema), effort) : List.of();
    if (shapes.size() == 1
        && VARYING.stream().noneMatch(shapes.getFirst()::has)
        && shapes.getFirst().all(UNEVALUATED).count() == 1) {
      Map<String, Object> properties = new LinkedHashMap<>(Untyped.members(own.get("properties")));
      shapes
          .getFirst()
          .all("properties")
          .flatMap(it -> Untyped.members(it).keySet().stream())
          .forEach(name -> properties.putIfAbsent(name, true));
      effort.spend(properties.size());
      own.put("properties", properties);
      own.put("additionalProperties", own.remove(UNEVALUATED));
    }
    return own;
  }
}
