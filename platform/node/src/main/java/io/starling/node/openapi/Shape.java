package io.starling.node.openapi;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The structure of a value; {@code docs/internals/shapes.md} has the notation. */
sealed interface Shape {

  /** A value without parts, as its JSON Schema. */
  record Plain(Map<String, Object> schema) implements Shape {
    static final Shape ANY = new Plain(Map.of());
    static final Shape NULL = new Plain(Map.of("type", "null"));
    static final Shape STRING = new Plain(Map.of("type", "string"));
    static final Shape BOOLEAN = new Plain(Map.of("type", "boolean"));
    static final Shape INSTANT = new Plain(Map.of("type", "string", "format", "date-time"));

    /** Without the format, generators choose 32 bits, which cannot hold a session id. */
    static final Shape INTEGER = new Plain(Map.of("type", "integer", "format", "int64"));

    static final Shape NUMBER = new Plain(Map.of("type", "number", "format", "double"));
  }

  record Reference(String name) implements Shape {}

  record ListOf(Shape item) implements Shape {}

  record Union(List<Shape> choices) implements Shape {}

  /** An object. A later field replaces an earlier field with the same name. */
  record Fields(List<Member> members) implements Shape {}

  sealed interface Member {}

  record Field(String name, Shape shape, boolean isOptional, String description) implements Member {

    /** The name that stands for all undeclared keys. */
    static final String OTHERS = "*";

    Field(String name, Shape shape, boolean isOptional) {
      this(name, shape, isOptional, "");
    }

    Field optional() {
      return new Field(name, shape, true, description);
    }
  }

  /** All fields of another object. */
  record Spread(Shape source, boolean isOptional) implements Member {}

  static Shape mapOf(Shape value) {
    return new Fields(List.of(new Field(Field.OTHERS, value, true)));
  }

  /** Returns the members of a union, or else this shape alone. */
  default List<Shape> choices() {
    return List.of(this);
  }

  default Shape or(Shape other) {
    List<Shape> all =
        Stream.concat(choices().stream(), other.choices().stream()).distinct().toList();
    if (all.contains(Plain.ANY)) {
      return Plain.ANY;
    }
    return all.size() == 1 ? this : new Union(all);
  }
}
