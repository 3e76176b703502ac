package io.starling.distribution.arguments;

import static io.starling.distribution.arguments.ServedDescription.object;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Checks that a procedure accepts the object argument that it declares.
 *
 * @param refusalOf calls the procedure with an object, and returns the error or an empty string
 */
record DeclaredInput(ServedDescription description, Function<Object, String> refusalOf) {

  /** Returns the refusals that the schema does not justify, starting from a valid object. */
  List<String> faults(Map<String, Object> schema, Map<String, Object> valid) {
    List<String> faults = new ArrayList<>();
    String refusal = refusalOf.apply(asGenerated(schema, valid));
    if (!refusal.isEmpty() && !refusal.equals(refusalOf.apply(valid))) {
      faults.add("with a generated client's defaults: " + refusal);
    }
    for (var property : object(resolved(schema), "properties").entrySet()) {
      String key = property.getKey();
      Map<String, Object> extended = new HashMap<>(valid);
      extended.putIfAbsent(key, sample(object(property.getValue())));
      Pattern unknown =
          Pattern.compile("\\b%1$s( \\(.*?\\))?: unknown|unknown \\w+ '?%1$s\\b".formatted(key));
      if (unknown.matcher(refusalOf.apply(extended)).find()) {
        faults.add("does not know " + key);
      }
    }
    return faults;
  }

  /**
   * Adds what OpenAPI Generator's Java classes send for unset fields: an empty list or map unless
   * the field can be null, and null for a field of any type.
   */
  private Object asGenerated(Map<String, Object> declared, Object value) {
    Map<String, Object> schema = resolved(declared);
    if (value instanceof List<?> items) {
      return items.stream().map(item -> asGenerated(object(schema, "items"), item)).toList();
    }
    if (!(value instanceof Map)) {
      return value;
    }
    Map<String, Object> properties = object(schema, "properties");
    Map<String, Object> others = object(schema, "additionalProperties");
    Map<String, Object> sent = new HashMap<>();
    for (String key : properties.keySet()) {
      Map<String, Object> field = object(properties, key);
      if (field.containsKey("items") || field.containsKey("additionalProperties")) {
        sent.put(key, sample(field));
      } else if (!resolved(field).containsKey("type")) {
        sent.put(key, null);
      }
    }
    object(value)
        .forEach(
            (key, it) ->
                sent.put(key, asGenerated(object(properties.getOrDefault(key, others)), it)));
    return sent;
  }

  private Object sample(Map<String, Object> schema) {
    return switch ((String) resolved(schema).getOrDefault("type", "string")) {
      case "array" -> List.of();
      case "object" -> Map.of();
      case "boolean" -> false;
      case "integer", "number" -> 1;
      default -> "one";
    };
  }

  /** Follows references, and takes the first choice of a union. */
  private Map<String, Object> resolved(Map<String, Object> schema) {
    if (schema.get("$ref") instanceof String reference) {
      return description.at("components", "schemas", ServedDescription.nameIn(reference));
    }
    return schema.get("anyOf") instanceof List<?> choices
        ? resolved(object(choices.getFirst()))
        : schema;
  }
}
