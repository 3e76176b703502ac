package io.starling.contracts.schema;

import io.starling.kit.schema.Subschemas;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Generates schemas, and small changes to them.
 *
 * @param hasHardKeywords whether to use keywords for which values are found only by trial
 */
public record RandomSchemas(RandomGenerator random, boolean hasHardKeywords) {

  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final List<Object> CONSTANTS = List.of("a", "b", 1L, Map.of("a", 1L), List.of(1L));

  /** Returns a contract's types: a recursive one, and the one that is used. */
  public Map<String, Object> types() {
    return Map.of(
        "Tree",
        Map.of(
            "properties",
            new TreeMap<>(Map.of("a", schema(1), "b", Map.of("$ref", "#/types/Tree")))),
        "Value",
        schema(3));
  }

  /** Returns values that probably match a schema. */
  public static List<Object> candidates(Object schema, RandomGenerator random) {
    List<Object> values = new ArrayList<>();
    for (int i = 0; i < 25; i++) {
      try {
        values.add(SampleValues.candidate(schema, random));
      } catch (SampleValues.DeadEnd _) {
        // Random schemas can contradict themselves.
      }
    }
    return values;
  }

  Object schema(int depth) {
    Map<String, Object> schema = new LinkedHashMap<>();
    switch (random.nextInt(depth <= 0 ? 5 : 12)) {
      case 0 -> schema.put("type", pick(List.of("integer", "number", List.of("integer", "null"))));
      case 1 -> schema.put("type", pick(List.of("string", "boolean", List.of("string", "number"))));
      case 2 -> schema.putAll(Map.of("type", "string", "contentEncoding", "base64"));
      case 3 -> schema.put("enum", pick(List.of(List.of("a", "b"), List.of(1L, "a", 2.5, true))));
      case 4 -> schema.put("const", pick(CONSTANTS.subList(0, hasHardKeywords ? 5 : 3)));
      case 5 -> schema.putAll(new TreeMap<>(Map.of("type", "array", "items", schema(depth - 1))));
      case 6 -> schema.put(hasHardKeywords ? pick(List.of("anyOf", "oneOf")) : "anyOf", two(depth));
      case 7 -> schema.put("$ref", "#/types/Tree");
      case 8 -> schema.put("allOf", List.of(object(depth), object(depth)));
      default -> schema.putAll(object(depth));
    }
    if (random.nextBoolean() && !schema.containsKey("const")) {
      constrain(schema, depth);
    }
    return schema;
  }

  private List<Object> two(int depth) {
    return List.of(schema(depth - 1), schema(depth - 1));
  }

  private Map<String, Object> object(int depth) {
    Map<String, Object> properties = new LinkedHashMap<>();
    names().forEach(name -> properties.put(name, schema(depth - 1)));
    return new TreeMap<>(Map.of("type", "object", "properties", properties, "required", names()));
  }

  private List<String> names() {
    return NAMES.stream().filter(_ -> random.nextBoolean()).toList();
  }

  private void constrain(Map<String, Object> schema, int depth) {
    long small = random.nextInt(4);
    switch (random.nextInt(hasHardKeywords ? 15 : 9)) {
      case 0 -> schema.put(pick(List.of("minimum", "exclusiveMinimum")), small / 2.0);
      case 1 -> schema.put(pick(List.of("maximum", "exclusiveMaximum")), small / 2.0);
      case 2 -> schema.put("multipleOf", pick(List.of(0.5, 2L, 3L)));
      case 3 -> schema.put(pick(List.of("minLength", "maxLength")), small);
      case 4 ->
          schema.put(
              pick(List.of("minItems", "maxItems", "minProperties", "maxProperties")), small);
      case 5 -> schema.put("additionalProperties", random.nextBoolean() ? false : schema(0));
      case 6 -> schema.put("required", names());
      case 7 -> schema.put("uniqueItems", true);
      case 8 -> schema.put("prefixItems", List.of(schema(0)));
      case 9 -> schema.put("pattern", pick(List.of("^[a-z]*$", "^.{0,3}$")));
      case 10 -> schema.put("not", schema(Math.min(depth - 1, 0)));
      case 11 ->
          schema.putAll(
              new TreeMap<>(
                  Map.of("if", Map.of("required", names()), "then", Map.of("required", names()))));
      case 12 -> schema.put("dependentRequired", Map.of(pick(NAMES), names()));
      case 13 -> schema.put("unevaluatedProperties", false);
      default -> schema.put("patternProperties", Map.of("^a", schema(0)));
    }
  }

  /** Changes a schema, or one of its subschemas. */
  Object changed(Object schema) {
    if (random.nextInt(3) > 0 && schema instanceof Map) {
      Object deeper = Subschemas.map(schema, (_, it) -> random.nextBoolean() ? changed(it) : it);
      if (!deeper.equals(schema)) {
        return deeper;
      }
    }
    Map<String, Object> copy = new LinkedHashMap<>(Untyped.members(schema));
    switch (random.nextInt(6)) {
      case 0 -> copy.remove(copy.isEmpty() ? "" : pick(copy.keySet().stream().sorted().toList()));
      case 1 -> copy = Map.of(pick(List.of("anyOf", "oneOf")), List.of(schema, schema(0)));
      case 2 -> copy = Untyped.members(schema(0));
      case 3 -> {
        Map<String, Object> properties =
            new LinkedHashMap<>(Untyped.members(copy.get("properties")));
        properties.put(pick(NAMES), schema(0));
        copy.put("properties", properties);
      }
      default -> constrain(copy, 1);
    }
    return copy;
  }

  private <T> T pick(List<? extends T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
