package io.starling.contracts.schema;

import io.starling.contracts.model.Values;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.WampSchema;
import io.starling.wamp.message.Untyped;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One alternative of a schema, with its references and combinations expanded. Every valid value
 * matches one of a schema's shapes. A shape can allow more than the schema does, because it ignores
 * the {@link #OPAQUE} keywords and treats {@code oneOf} as {@code anyOf}.
 *
 * @param parts the schemas whose own keywords all apply
 */
record Shape(List<Map<String, Object>> parts) {

  /** The keywords that are not analyzed. */
  static final List<String> OPAQUE =
      List.of(
          ("not if patternProperties propertyNames dependentRequired dependentSchemas contains"
                  + " unevaluatedItems unevaluatedProperties")
              .split(" ", -1));

  private static final Set<String> SCALAR =
      Set.of(
          ("type contentEncoding enum const minimum maximum exclusiveMinimum exclusiveMaximum"
                  + " multipleOf minLength maxLength pattern")
              .split(" ", -1));

  /** Under a condition, these can ask for fields whose names are unknown. */
  private static final List<String> OPENING =
      List.of(
          "$ref const enum minProperties maxProperties additionalProperties patternProperties propertyNames unevaluatedProperties"
              .split(" ", -1));

  /** The lower or upper end of a range of numbers. */
  record Bound(BigDecimal value, boolean isExclusive) {}

  /** Returns the alternatives for a value that matches all of some schemas within a root. */
  static List<Shape> of(Object root, List<?> schemas, Effort effort) {
    List<Shape> shapes = new ArrayList<>(List.of(new Shape(List.of())));
    for (Object schema : schemas) {
      effort.nested(() -> intersect(shapes, ofOne(root, schema, effort), effort));
    }
    return shapes;
  }

  private static List<Shape> ofOne(Object root, Object schema, Effort effort) {
    if (schema instanceof Boolean allows) {
      return allows ? List.of(new Shape(List.of())) : List.of();
    }
    Map<String, Object> own = Untyped.members(schema);
    List<Object> required = new ArrayList<>(Untyped.list(own.get("allOf")));
    if (own.get("$ref") instanceof String reference) {
      required.add(Objects.requireNonNull(JsonPointers.resolve(root, reference)));
    }
    List<Shape> shapes = new ArrayList<>(List.of(new Shape(List.of(own))));
    intersect(shapes, of(root, required, effort), effort);
    for (String union : List.of("anyOf", "oneOf")) {
      if (own.get(union) instanceof List<?> branches) {
        List<Shape> alternatives = new ArrayList<>();
        branches.forEach(branch -> alternatives.addAll(of(root, List.of(branch), effort)));
        intersect(shapes, alternatives, effort);
      }
    }
    return shapes;
  }

  private static void intersect(List<Shape> shapes, List<Shape> others, Effort effort) {
    List<Shape> before = List.copyOf(shapes);
    shapes.clear();
    for (Shape shape : before) {
      for (Shape other : others) {
        effort.spend(1 + (shape.parts.size() + other.parts.size()) / 4);
        shapes.add(new Shape(Stream.concat(shape.parts.stream(), other.parts.stream()).toList()));
      }
    }
  }

  Stream<Object> all(String keyword) {
    return parts.stream().map(part -> part.get(keyword)).filter(Objects::nonNull);
  }

  boolean has(String keyword) {
    return all(keyword).findAny().isPresent();
  }

  boolean has(String keyword, Object argument) {
    return all(keyword).anyMatch(argument::equals);
  }

  boolean isOpaque() {
    return OPAQUE.stream().anyMatch(this::has);
  }

  Set<ValueType> types() {
    Set<ValueType> types = EnumSet.allOf(ValueType.class);
    parts.forEach(part -> types.retainAll(ValueType.allowedBy(part)));
    return types;
  }

  /** Returns the listed values; null if no {@code enum} or {@code const} lists them. */
  @Nullable List<?> values() {
    for (Map<String, Object> part : parts) {
      if (part.containsKey("const")) {
        return Collections.singletonList(part.get("const"));
      }
      if (part.get("enum") instanceof List<?> values) {
        return values;
      }
    }
    return null;
  }

  /** Returns whether a value passes the keywords that have no subschema. */
  boolean allowsScalar(@Nullable Object value) {
    List<Map<String, Object>> scalars = new ArrayList<>(List.of(Map.of()));
    for (Map<String, Object> part : parts) {
      scalars.add(new HashMap<>(part));
      scalars.getLast().keySet().retainAll(SCALAR);
    }
    WampSchema schema = WampSchema.of(Map.of("allOf", scalars));
    return CheckBudget.forSchemas().run(() -> schema.violation(value)) == null;
  }

  /** Returns the highest value of a keyword such as {@code minLength}. */
  long atLeast(String keyword) {
    return all(keyword).mapToLong(count -> ((Number) count).longValue()).max().orElse(0);
  }

  /** Returns the lowest value of a keyword such as {@code maxLength}. */
  long atMost(String keyword) {
    return all(keyword).mapToLong(it -> ((Number) it).longValue()).min().orElse(Long.MAX_VALUE);
  }

  List<BigDecimal> divisors() {
    return all("multipleOf").map(Shape::decimal).toList();
  }

  /**
   * Returns the tightest bound on numbers of a type; null if there is none.
   *
   * @param side 1 for the lower bound, and -1 for the upper one, which is returned negated
   */
  @Nullable Bound bound(ValueType type, int side) {
    Bound tightest = null;
    for (boolean isExclusive : new boolean[] {false, true}) {
      String inclusive = side > 0 ? "minimum" : "maximum";
      String exclusive = side > 0 ? "exclusiveMinimum" : "exclusiveMaximum";
      for (Object limit : all(isExclusive ? exclusive : inclusive).toList()) {
        BigDecimal value = decimal(limit).multiply(BigDecimal.valueOf(side));
        if (tightest == null || value.compareTo(tightest.value) >= 0) {
          tightest = new Bound(value, isExclusive);
        }
      }
    }
    if (tightest == null || type != ValueType.INTEGER) {
      return tightest;
    }
    return new Bound(
        tightest.isExclusive
            ? tightest.value.setScale(0, RoundingMode.FLOOR).add(BigDecimal.ONE)
            : tightest.value.setScale(0, RoundingMode.CEILING),
        false);
  }

  private static BigDecimal decimal(Object number) {
    return new BigDecimal(number.toString());
  }

  Set<String> required() {
    Set<String> names = new LinkedHashSet<>();
    all("required").forEach(list -> names.addAll(Values.strings(list)));
    return names;
  }

  /** Returns the names in {@code properties} and {@code required}. */
  Set<String> declared() {
    Set<String> names = new LinkedHashSet<>();
    all("properties").forEach(properties -> names.addAll(Untyped.members(properties).keySet()));
    names.addAll(required());
    return names;
  }

  /** Returns the {@link #declared} names, and those that conditions such as {@code then} add. */
  Set<String> mentioned() {
    Set<String> names = declared();
    Shape conditions = conditions();
    names.addAll(conditions.declared());
    Stream.of(this, conditions)
        .flatMap(it -> Stream.concat(it.all("dependentRequired"), it.all("dependentSchemas")))
        .flatMap(it -> Untyped.members(it).entrySet().stream())
        .forEach(
            it -> {
              names.add(it.getKey());
              names.addAll(Values.strings(it.getValue()));
            });
    return names;
  }

  /** Collects the schemas that apply to this same value under a condition. */
  private Shape conditions() {
    List<Map<String, Object>> found = new ArrayList<>(parts);
    for (int i = 0; i < found.size(); i++) {
      Map<String, Object> part = found.get(i);
      Stream.of("if", "then", "else", "not")
          .filter(part::containsKey)
          .forEach(it -> found.add(Untyped.members(part.get(it))));
      Untyped.members(part.get("dependentSchemas"))
          .values()
          .forEach(it -> found.add(Untyped.members(it)));
      if (i >= parts.size()) {
        Stream.of("allOf", "anyOf", "oneOf")
            .flatMap(it -> Untyped.list(part.get(it)).stream())
            .forEach(it -> found.add(Untyped.members(it)));
      }
    }
    return new Shape(found.subList(parts.size(), found.size()));
  }

  /** Returns the schemas that {@code patternProperties} has for a pattern. */
  List<Object> matching(String pattern) {
    return all("patternProperties")
        .map(it -> Untyped.members(it).get(pattern))
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Returns whether an object can have fields that are not {@link #mentioned}. Senders are assumed
   * to send none if the schema lists properties and says nothing about others. Otherwise, adding an
   * optional field could never be safe.
   */
  boolean hasOtherFields() {
    if (values() != null
        || has("patternProperties")
        || has("unevaluatedProperties")
        || OPENING.stream().anyMatch(conditions()::has)) {
      return true;
    }
    return !has("additionalProperties", false)
        && (!has("properties") || has("additionalProperties") || has("minProperties"));
  }

  /** Returns the schemas for a field, or for any undeclared field if the name is null. */
  List<Object> field(@Nullable String name) {
    List<Object> schemas = new ArrayList<>();
    for (Map<String, Object> part : parts) {
      Object schema = name == null ? null : Untyped.members(part.get("properties")).get(name);
      if (schema == null && !part.containsKey("patternProperties")) {
        schema = part.get("additionalProperties");
      }
      if (schema != null) {
        schemas.add(schema);
      }
    }
    return schemas;
  }

  /** Returns the index from which all items have the same schemas. */
  int prefixLength() {
    return all("prefixItems").mapToInt(items -> Untyped.list(items).size()).max().orElse(0);
  }

  List<Object> item(int index) {
    List<Object> schemas = new ArrayList<>();
    for (Map<String, Object> part : parts) {
      List<?> prefix = Untyped.list(part.get("prefixItems"));
      Object schema = index < prefix.size() ? prefix.get(index) : part.get("items");
      if (schema != null) {
        schemas.add(schema);
      }
    }
    return schemas;
  }
}
