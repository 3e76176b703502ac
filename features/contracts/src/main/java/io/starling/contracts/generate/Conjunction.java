package io.starling.contracts.generate;

import io.starling.contracts.model.Values;
import io.starling.kit.schema.WampSchema;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Schemas that all apply to one value, with their {@code allOf} and {@code $ref} spelled out. */
record Conjunction(List<SchemaNode> parts) {

  private static final Set<String> OF_OBJECTS =
      Set.of("properties", "additionalProperties", "patternProperties");
  private static final Set<String> OF_ARRAYS = Set.of("items", "prefixItems");
  private static final Set<String> OF_TYPES =
      Set.of("type", "enum", "const", "$ref", "allOf", "anyOf", "oneOf");

  static Conjunction of(List<SchemaNode> schemas, References references) {
    List<SchemaNode> parts = new ArrayList<>(new LinkedHashSet<>(schemas));
    Set<SchemaNode> seen = new LinkedHashSet<>(parts);
    for (int i = 0; i < parts.size(); i++) {
      SchemaNode part = parts.get(i);
      List<SchemaNode> implied = new ArrayList<>(part.list("allOf"));
      if (part.get("$ref") instanceof String reference) {
        implied.addFirst(references.target(part, reference));
      }
      for (SchemaNode next : implied) {
        if (!seen.contains(next.chosen()) && seen.add(next)) {
          parts.add(next);
        }
      }
    }
    return new Conjunction(parts);
  }

  /** Returns the only {@code $ref} if the schemas add nothing to it that changes the type. */
  static @Nullable SchemaNode soleReference(List<SchemaNode> schemas) {
    List<SchemaNode> relevant = schemas.stream().filter(Conjunction::affectsType).toList();
    if (relevant.size() != 1) {
      return null;
    }
    SchemaNode only = relevant.getFirst();
    if (hasMembers(only) || only.hasAny(List.of("enum", "const", "anyOf", "oneOf"))) {
      return null;
    }
    if (only.get("$ref") == null) {
      return soleReference(only.list("allOf"));
    }
    return only.get("allOf") == null ? only : null;
  }

  /** Returns whether a schema says more than constraints and annotations. */
  static boolean affectsType(SchemaNode schema) {
    return schema.hasAny(OF_TYPES) || hasMembers(schema) || schema.isFalse();
  }

  /** Returns whether a schema describes properties or items. */
  static boolean hasMembers(SchemaNode schema) {
    return schema.hasAny(OF_OBJECTS)
        || schema.hasAny(OF_ARRAYS)
        || schema.get("required") != null
        || schema.branches().stream().anyMatch(Conjunction::isAlternativeType);
  }

  /** Returns the first part whose alternatives differ in more than their required properties. */
  @Nullable SchemaNode choice() {
    return parts.stream()
        .filter(part -> part.alternatives().stream().anyMatch(Conjunction::isAlternativeType))
        .findFirst()
        .orElse(null);
  }

  private static boolean isAlternativeType(SchemaNode schema) {
    return schema.hasAny(OF_TYPES) || schema.hasAny(OF_OBJECTS) || schema.hasAny(OF_ARRAYS);
  }

  /** Returns the allowed JSON types; null for all. Properties or items imply their type. */
  @Nullable Set<String> types() {
    Set<String> allowed = null;
    for (SchemaNode part : parts) {
      Object type = part.isFalse() ? List.of() : part.get("type");
      if (type != null) {
        List<String> named = type instanceof String one ? List.of(one) : Values.strings(type);
        allowed = allowed == null ? new LinkedHashSet<>(named) : intersection(allowed, named);
      }
    }
    if (allowed == null && parts.stream().anyMatch(part -> part.hasAny(OF_OBJECTS))) {
      return Set.of("object");
    }
    boolean hasItems = parts.stream().anyMatch(part -> part.hasAny(OF_ARRAYS));
    return allowed == null && hasItems ? Set.of("array") : allowed;
  }

  private static Set<String> intersection(Set<String> left, List<String> right) {
    Set<String> both = new LinkedHashSet<>(left);
    both.retainAll(right);
    if ((left.contains("number") && right.contains("integer"))
        || (left.contains("integer") && right.contains("number"))) {
      both.add("integer");
    }
    return both;
  }

  /** Returns the values of {@code enum} and {@code const}; null if there is no such keyword. */
  @Nullable List<@Nullable Object> values() {
    List<@Nullable Object> allowed = null;
    for (SchemaNode part : parts) {
      if (part.hasAny(List.of("const", "enum"))) {
        List<@Nullable Object> listed = new ArrayList<>(Untyped.list(part.get("enum")));
        if (part.keywords().containsKey("const")) {
          listed.clear();
          listed.add(part.get("const"));
        }
        if (allowed == null) {
          allowed = listed;
        } else {
          allowed.retainAll(new LinkedHashSet<>(listed));
        }
      }
    }
    return allowed;
  }

  boolean isBinary() {
    return parts.stream().anyMatch(part -> WampSchema.isBinary(part.keywords()));
  }

  Map<String, List<SchemaNode>> properties() {
    Map<String, List<SchemaNode>> properties = new LinkedHashMap<>();
    for (SchemaNode part : parts) {
      Untyped.members(part.get("properties"))
          .forEach(
              (key, schema) ->
                  properties.computeIfAbsent(key, _ -> new ArrayList<>()).add(part.at(schema)));
    }
    return properties;
  }

  /**
   * Returns the properties under {@code then}, {@code else} and {@code dependentSchemas}, with the
   * schemas that each can have.
   */
  Map<String, List<SchemaNode>> conditionalProperties(References references) {
    Set<SchemaNode> found = new LinkedHashSet<>();
    List<SchemaNode> next = parts.stream().flatMap(part -> part.branches().stream()).toList();
    while (!next.isEmpty()) {
      next =
          of(next, references).parts.stream()
              .filter(found::add)
              .flatMap(
                  part -> Stream.concat(part.branches().stream(), part.alternatives().stream()))
              .toList();
    }
    Conjunction all = new Conjunction(List.copyOf(found));
    Map<String, List<SchemaNode>> properties = all.properties();
    all.required().forEach(key -> properties.putIfAbsent(key, List.of()));
    return properties;
  }

  Set<String> required() {
    Set<String> required = new LinkedHashSet<>();
    parts.forEach(part -> required.addAll(Values.strings(part.get("required"))));
    return required;
  }

  /** Returns the schemas of the properties that have no schema of their own. */
  List<SchemaNode> otherProperties() {
    // Patterns give some properties another schema, so the others can be anything.
    return parts.stream()
        .flatMap(
            part ->
                part.get("patternProperties") != null
                    ? Stream.of(part.at(ofEveryName(part)))
                    : Stream.ofNullable(part.get("additionalProperties")).map(part::at))
        .toList();
  }

  /** TypeBox writes a record as a pattern that every name matches. */
  private static Object ofEveryName(SchemaNode schema) {
    Map<String, Object> patterns = Untyped.members(schema.get("patternProperties"));
    return patterns.getOrDefault("^(.*)$", patterns.getOrDefault("^.*$", true));
  }

  /** Returns the index from which all items have the same schemas. */
  int tupleLength() {
    return parts.stream().mapToInt(part -> prefixOf(part).size()).max().orElse(0);
  }

  List<SchemaNode> item(int index) {
    List<SchemaNode> schemas = new ArrayList<>();
    for (SchemaNode part : parts) {
      Object schema = index < prefixOf(part).size() ? prefixOf(part).get(index) : part.get("items");
      if (schema != null) {
        schemas.add(part.at(schema));
      }
    }
    return schemas;
  }

  private static List<?> prefixOf(SchemaNode schema) {
    return Untyped.list(schema.get("prefixItems"));
  }

  /** Returns the values of a keyword such as {@code minItems}. */
  IntStream limits(String keyword) {
    return parts.stream()
        .flatMapToInt(
            part ->
                part.get(keyword) instanceof Number limit
                    ? IntStream.of((int) limit.doubleValue())
                    : IntStream.empty());
  }

  static String description(List<SchemaNode> schemas) {
    return schemas.stream()
        .map(SchemaNode::description)
        .filter(text -> !text.isBlank())
        .findFirst()
        .orElse("");
  }
}
