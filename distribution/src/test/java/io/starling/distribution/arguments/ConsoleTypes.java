package io.starling.distribution.arguments;

import static io.starling.distribution.arguments.ServedDescription.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the results of an OpenAPI description as TypeScript. */
final class ConsoleTypes {

  private static final String HEADER =
      "// Generated from /openapi.json by AdminDescriptionTest with -Dpage=write. Do not edit.\n";

  private ConsoleTypes() {}

  static String of(ServedDescription description) {
    StringBuilder text = new StringBuilder(HEADER).append("\nexport interface Results {\n");
    description
        .at("x-procedures")
        .forEach(
            (uri, procedure) ->
                text.append(
                    "  '%s': %s\n"
                        .formatted(
                            uri.substring("starling.".length()),
                            type(object(procedure, "result")))));
    text.append("}\n");
    description
        .at("components", "schemas")
        .forEach(
            (name, schema) -> {
              text.append("\nexport type ").append(name).append(" = {\n");
              fields(object(schema)).forEach(field -> text.append("  ").append(field).append('\n'));
              text.append("}\n");
            });
    return text.toString();
  }

  private static String type(Object part) {
    Map<String, Object> schema = object(part);
    if (schema.get("$ref") instanceof String reference) {
      return ServedDescription.nameIn(reference);
    }
    if (schema.get("anyOf") instanceof List<?> choices) {
      return choices.stream().map(ConsoleTypes::type).collect(Collectors.joining(" | "));
    }
    return switch ((String) schema.get("type")) {
      case null -> "unknown";
      case "integer" -> "number";
      case "object" -> "{ " + String.join("; ", fields(schema)) + " }";
      case "array" -> {
        Map<String, Object> item = object(schema, "items");
        yield item.containsKey("anyOf") ? "(" + type(item) + ")[]" : type(item) + "[]";
      }
      case String same -> same;
    };
  }

  private static List<String> fields(Map<String, Object> schema) {
    List<?> required = (List<?>) schema.getOrDefault("required", List.of());
    List<String> fields = new ArrayList<>();
    object(schema, "properties")
        .forEach(
            (name, field) -> {
              String key = name.matches("\\w+") ? name : "'" + name + "'";
              fields.add(key + (required.contains(name) ? ": " : "?: ") + type(field));
            });
    if (schema.containsKey("additionalProperties")) {
      fields.add("[key: string]: " + type(schema.get("additionalProperties")));
    }
    return fields;
  }
}
