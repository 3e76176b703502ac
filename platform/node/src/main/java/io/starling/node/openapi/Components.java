package io.starling.node.openapi;

import io.starling.node.openapi.Shape.Field;
import io.starling.node.openapi.Shape.Plain;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The named shapes of a description. Once all are defined, it converts shapes to JSON Schemas. */
final class Components {

  private final Map<String, Shape> named = new TreeMap<>();

  /** Parses a shape, and defines the names in it. */
  Shape read(String text) {
    return ShapeParser.parse(text, this::define);
  }

  void define(String name, Shape shape) {
    Shape earlier = named.putIfAbsent(name, shape);
    if (earlier != null && !earlier.equals(shape)) {
      throw new IllegalArgumentException("two different shapes are named " + name);
    }
  }

  Map<String, Object> schemas() {
    Map<String, Object> schemas = new TreeMap<>();
    named.forEach((name, shape) -> schemas.put(name, object(name, fields(shape))));
    return schemas;
  }

  Map<String, Object> schema(Shape shape) {
    return switch (shape) {
      case Plain plain -> plain.schema();
      case Shape.Reference(String name) -> {
        var _ = definition(name);
        yield Map.of("$ref", "#/components/schemas/" + name);
      }
      case Shape.ListOf(Shape item) -> Map.of("type", "array", "items", schema(item));
      case Shape.Union union ->
          Map.of("anyOf", union.choices().stream().map(this::schema).toList());
      case Shape.Fields _ -> object("", fields(shape));
    };
  }

  private Shape definition(String name) {
    Shape shape = named.get(name);
    if (shape == null) {
      throw new IllegalArgumentException("no shape is named " + name);
    }
    return shape;
  }

  /** Objects stay open, so that a generated client accepts the new fields of a later release. */
  private Map<String, Object> object(String name, Map<String, Field> fields) {
    Map<String, Object> object = new TreeMap<>(Map.of("type", "object"));
    Field others = fields.remove(Field.OTHERS);
    if (others != null) {
      object.put("additionalProperties", schema(others.shape()));
    }
    if (!fields.isEmpty()) {
      object.put(
          "properties",
          fields.values().stream()
              .collect(Collectors.toMap(Field::name, it -> property(name, it))));
    }
    List<String> required =
        fields.values().stream().filter(it -> !it.isOptional()).map(Field::name).toList();
    if (!required.isEmpty()) {
      object.put("required", required);
    }
    return object;
  }

  private Map<String, Object> property(String owner, Field field) {
    Map<String, Object> property = new TreeMap<>(schema(field.shape()));
    if (!field.description().isEmpty()) {
      property.put("description", field.description());
    }
    // Generators name a union after its place, which would replace a shape that has this name.
    String place = Names.camelCase(owner + "_" + field.name());
    long choices = field.shape().choices().stream().filter(it -> !it.equals(Plain.NULL)).count();
    if (choices > 1 && named.containsKey(place)) {
      property.put("title", place + "Choice");
    }
    return property;
  }

  /** Copies the fields of spreads, because {@code allOf} can neither replace nor relax a field. */
  private Map<String, Field> fields(Shape shape) {
    Shape resolved = shape instanceof Shape.Reference(String name) ? definition(name) : shape;
    if (!(resolved instanceof Shape.Fields object)) {
      throw new IllegalArgumentException("only an object has fields to copy: " + shape);
    }
    Map<String, Field> fields = new TreeMap<>();
    for (Shape.Member member : object.members()) {
      switch (member) {
        case Field field -> fields.put(field.name(), field);
        case Shape.Spread(Shape source, boolean isOptional) ->
            fields(source).forEach((name, it) -> fields.put(name, isOptional ? it.optional() : it));
      }
    }
    return fields;
  }
}
