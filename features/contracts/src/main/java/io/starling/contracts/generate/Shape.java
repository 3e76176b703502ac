package io.starling.contracts.generate;

import java.util.List;

/** A type, as far as a compiler can check it. It can allow more values than its schema. */
sealed interface Shape {

  /** A type without parts. */
  enum Scalar implements Shape {
    ANY,
    NEVER,
    NULL,
    BOOLEAN,
    INTEGER,
    NUMBER,
    STRING,
    BYTES
  }

  /** One string, boolean or long. */
  record Constant(Object value) implements Shape {}

  record ListOf(Shape item) implements Shape {}

  /**
   * A list whose first items have their own types.
   *
   * @param required how many of the first items must be present
   * @param rest the type of all further items
   * @param anyItem the union of all item types, for languages whose lists have one type
   */
  record Tuple(List<Shape> first, int required, Shape rest, Shape anyItem) implements Shape {}

  record MapOf(Shape value) implements Shape {}

  /** At least two distinct options, of which none is a union. */
  record Union(List<Shape> options) implements Shape {}

  /** A {@link Declaration}. */
  record Named(String name) implements Shape {}

  /** Returns the options of a union, or else this type. */
  default List<Shape> options() {
    return List.of(this);
  }
}
