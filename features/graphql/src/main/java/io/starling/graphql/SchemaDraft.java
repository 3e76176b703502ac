package io.starling.graphql;

import io.starling.documents.json.Json;
import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.StandardForm;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes a first GraphQL schema from the descriptions of procedures and topics. A JSON Schema that
 * GraphQL cannot express becomes the scalar {@code JSON}, with a warning.
 */
final class SchemaDraft {

  private static final Pattern NAME = Pattern.compile("(?!__)[A-Za-z_]\\w*");
  private static final Set<String> LITERALS = Set.of("true", "false", "null");
  private static final List<String> COMBINATIONS = List.of("$ref", "allOf", "anyOf", "oneOf");
  private static final int DEPTH_MAX = 10;

  /** The GraphQL keyword for an object. */
  private enum Direction {
    INPUT,
    TYPE
  }

  private final Map<String, StringBuilder> roots = new LinkedHashMap<>();
  private final StringBuilder types = new StringBuilder();
  private final Set<String> taken =
      new HashSet<>(Set.of("Query", "Mutation", "Subscription", "SafeInt", "JSON"));
  private final List<String> warnings = new ArrayList<>();

  /** The top-level schema that is being converted, and the GraphQL types of its references. */
  private Map<?, ?> root = Map.of();

  private final Map<String, String> referenced = new HashMap<>();

  private SchemaDraft() {
    List.of("Query", "Mutation", "Subscription").forEach(it -> roots.put(it, new StringBuilder()));
  }

  /**
   * Returns the {@code schema} and its {@code warnings}.
   *
   * @param procedures the result of {@code starling.procedure.list}
   * @param topics the result of {@code starling.topic.list}
   */
  static Map<String, Object> of(List<?> procedures, List<?> topics) {
    SchemaDraft draft = new SchemaDraft();
    procedures.forEach(procedure -> draft.addProcedure(Untyped.object(procedure)));
    topics.forEach(topic -> draft.addTopic(Untyped.object(topic)));
    StringBuilder schema = new StringBuilder();
    draft.roots.forEach(
        (name, fields) ->
            schema.append(fields.isEmpty() ? "" : "type " + name + " {\n" + fields + "}\n\n"));
    if (schema.isEmpty()) {
      throw new IllegalArgumentException(
          "the realm has no registered procedures and no described topics; start your services");
    }
    return Map.of(
        "schema", (schema + draft.types.toString()).strip() + "\n", "warnings", draft.warnings);
  }

  private void addProcedure(Map<?, ?> procedure) {
    String uri = String.valueOf(procedure.get("uri"));
    if (uri.startsWith("starling.") || uri.startsWith("wamp.") || uri.startsWith("bondy.")) {
      return;
    }
    if (!"exact".equals(procedure.get("match")) || uri.contains("{{") || uri.contains("*")) {
      warnings.add(uri + " is left out, because a field needs an exact URI");
      return;
    }
    Map<?, ?> description = Untyped.object(procedure.get("description"));
    String name = unique(camelCase(uri));
    Map<?, ?> schema = target(begin(description.get("arguments")));
    String parameters = "args: [JSON], kwargs: JSON";
    String mapping = ", args: \"{{args.args}}\", kwargs: \"{{args.kwargs}}\"";
    if (schema.isEmpty() || !hasValidNames(schema)) {
      warnings.add(uri + " takes args and kwargs, because its arguments have no usable names");
    } else {
      parameters = String.join(", ", members(schema, name, Direction.INPUT, 0));
      mapping =
          mapping(
              Untyped.object(schema.get("properties")).keySet(),
              Untyped.list(description.get("positional")));
    }
    boolean isQuery =
        Boolean.TRUE.equals(Untyped.object(description.get("hints")).get("read_only"));
    addField(
        isQuery ? "Query" : "Mutation",
        description,
        name
            + (parameters.isEmpty() ? "" : "(" + parameters + ")")
            + ": "
            + typeOf(begin(description.get("result")), name + "Result", Direction.TYPE, 0),
        "@call(procedure: " + Json.write(uri) + mapping + ")");
  }

  private static String mapping(Set<?> names, List<?> positional) {
    if (positional.isEmpty()) {
      return "";
    }
    String args =
        positional.stream()
            .map(name -> names.contains(name) ? "\"{{args." + name + "}}\"" : "null")
            .collect(Collectors.joining(", "));
    String kwargs =
        names.stream()
            .filter(name -> !positional.contains(name))
            .map(name -> name + ": \"{{args." + name + "}}\"")
            .collect(Collectors.joining(", "));
    return ", args: [" + args + "]" + (kwargs.isEmpty() ? "" : ", kwargs: {" + kwargs + "}");
  }

  private void addTopic(Map<?, ?> topic) {
    String uri = String.valueOf(topic.get("uri"));
    Map<?, ?> description = Untyped.object(topic.get("description"));
    String name = unique(camelCase(uri));
    String type = typeOf(begin(description.get("result")), name + "Event", Direction.TYPE, 0);
    addField(
        "Subscription", description, name + ": " + type, "@events(topic: " + Json.write(uri) + ")");
  }

  private void addField(String root, Map<?, ?> description, String field, String directive) {
    StringBuilder fields = Objects.requireNonNull(roots.get(root));
    if (description.get("description") instanceof String text) {
      fields.append("  ").append(Json.write(text)).append('\n');
    }
    fields.append("  ").append(field).append("\n    ").append(directive).append('\n');
  }

  private List<String> members(Map<?, ?> object, String owner, Direction direction, int depth) {
    List<String> members = new ArrayList<>();
    Untyped.object(object.get("properties"))
        .forEach(
            (name, schema) -> {
              boolean isRequired =
                  Untyped.list(object.get("required")).contains(name)
                      && target(Untyped.object(schema)).get("type") instanceof String;
              String type = typeOf(schema, owner + "_" + name, direction, depth + 1);
              members.add(name + ": " + type + (isRequired ? "!" : ""));
            });
    return members;
  }

  private Map<?, ?> begin(@Nullable Object schema) {
    referenced.clear();
    root = Untyped.object(StandardForm.of(schema));
    return root;
  }

  private Map<?, ?> target(Map<?, ?> schema) {
    return schema.get("$ref") instanceof String reference
            && !schema.containsKey("properties")
            && JsonPointers.resolve(root, reference) instanceof Map<?, ?> target
        ? target
        : schema;
  }

  /** A definition is converted once. Inside itself, it has the type JSON. */
  private String typeOf(@Nullable Object json, String name, Direction direction, int depth) {
    Map<?, ?> schema = Untyped.object(json);
    if (!(schema.get("$ref") instanceof String reference) || schema.containsKey("properties")) {
      return ownTypeOf(schema, name, direction, depth);
    }
    String type = referenced.putIfAbsent(reference, "");
    if (type == null) {
      type = ownTypeOf(target(schema), name, direction, depth);
      referenced.put(reference, type);
    }
    return type.isEmpty() ? fallback(name) : type;
  }

  private String ownTypeOf(Map<?, ?> schema, String name, Direction direction, int depth) {
    Object type = schema.get("type");
    if (type instanceof List<?> union) {
      List<?> others = union.stream().filter(it -> !"null".equals(it)).toList();
      type = others.size() == 1 ? others.getFirst() : union;
    }
    if (schema.get("enum") instanceof List<?> values && isEnum(values)) {
      return declare("enum", name, values.stream().distinct().map(String::valueOf).toList());
    }
    return switch (type instanceof String one && depth < DEPTH_MAX ? one : "") {
      case "string" -> "String";
      case "boolean" -> "Boolean";
      case "number" -> "Float";
      case "integer" ->
          isInt(schema.get("minimum")) && isInt(schema.get("maximum")) ? "Int" : "SafeInt";
      case "array" ->
          schema.containsKey("prefixItems")
              ? "[JSON]"
              : "[" + typeOf(schema.get("items"), name, direction, depth + 1) + "]";
      case "object" ->
          Untyped.object(schema.get("properties")).isEmpty() || !hasValidNames(schema)
              ? fallback(name)
              : declare(
                  direction.name().toLowerCase(Locale.ROOT),
                  name,
                  members(schema, name, direction, depth));
      default -> schema.isEmpty() ? "JSON" : fallback(name);
    };
  }

  private String fallback(String name) {
    warnings.add(
        name.replace('_', '.') + " has the type JSON, because GraphQL cannot express its schema");
    return "JSON";
  }

  private String declare(String keyword, String hint, List<String> members) {
    String type = unique(camelCase("." + hint));
    types.append(keyword).append(' ').append(type).append(" {\n");
    members.forEach(member -> types.append("  ").append(member).append('\n'));
    types.append("}\n\n");
    return type;
  }

  private static boolean hasValidNames(Map<?, ?> object) {
    return COMBINATIONS.stream().noneMatch(object::containsKey)
        && Untyped.object(object.get("properties")).keySet().stream().allMatch(SchemaDraft::isName);
  }

  private static boolean isEnum(List<?> values) {
    return !values.isEmpty()
        && values.stream().allMatch(it -> isName(it) && !LITERALS.contains(it));
  }

  private static boolean isName(@Nullable Object value) {
    return value instanceof String text && NAME.matcher(text).matches();
  }

  private static boolean isInt(@Nullable Object bound) {
    return bound instanceof Number number && Math.abs(number.doubleValue()) <= Integer.MAX_VALUE;
  }

  /** Turns {@code com.shop.find_orders} into {@code comShopFindOrders}. */
  private static String camelCase(String text) {
    String name =
        Pattern.compile("[^A-Za-z0-9]+([A-Za-z0-9]?)")
            .matcher(text)
            .replaceAll(found -> found.group(1).toUpperCase(Locale.ROOT));
    return isName(name) ? name : "_" + name;
  }

  private String unique(String name) {
    String free = name;
    for (int suffix = 2; !taken.add(free); suffix++) {
      free = name + suffix;
    }
    return free;
  }
}
