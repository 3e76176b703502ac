package io.starling.contracts.schema;

import io.starling.documents.expression.Compiler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the fields that one schema declares and another does not. Removing an optional field keeps
 * every value valid, but breaks the code that uses the field.
 */
final class FieldChanges {

  private final Object root;
  private final Object otherRoot;
  private final Effort effort = new Effort();
  private final IdentityHashMap<Object, Integer> ids = new IdentityHashMap<>();
  private final Set<List<Set<Integer>>> seen = new HashSet<>();
  private final List<String> missing = new ArrayList<>();

  private FieldChanges(Object root, Object otherRoot) {
    this.root = root;
    this.otherRoot = otherRoot;
  }

  /**
   * Returns the pointers of a standalone schema's fields that the other one lacks.
   *
   * @throws Effort.TooComplex if the schemas are too large
   */
  static List<String> onlyIn(Object schema, Object other) {
    FieldChanges changes = new FieldChanges(schema, other);
    changes.compare(List.of(schema), List.of(other), "");
    return changes.missing;
  }

  private void compare(List<Object> schemas, List<Object> others, String field) {
    if (schemas.isEmpty() || !seen.add(List.of(ids(schemas), ids(others)))) {
      return;
    }
    List<Shape> own = shapes(root, schemas);
    List<Shape> other = shapes(otherRoot, others);
    Set<String> otherNames = names(other);
    for (String name : names(own)) {
      String pointer = Compiler.pointer(field, name);
      if (otherNames.contains(name)) {
        descend(own, other, shape -> shape.field(name), pointer);
      } else {
        missing.add(pointer);
      }
    }
    descend(own, other, shape -> shape.field(null), field + "/*");
    int tupleLength = own.stream().mapToInt(Shape::prefixLength).max().orElse(0);
    IntStream.range(0, tupleLength)
        .forEach(i -> descend(own, other, shape -> shape.item(i), field + "/" + i));
    descend(own, other, shape -> shape.item(Integer.MAX_VALUE), field + "/*");
  }

  private void descend(
      List<Shape> own, List<Shape> other, Function<Shape, List<Object>> part, String field) {
    effort.spend(own.size() + other.size());
    effort.nested(() -> compare(parts(own, part), parts(other, part), field));
  }

  private static List<Object> parts(List<Shape> shapes, Function<Shape, List<Object>> part) {
    return shapes.stream().flatMap(shape -> part.apply(shape).stream()).toList();
  }

  private List<Shape> shapes(Object within, List<Object> alternatives) {
    return alternatives.isEmpty()
        ? List.of()
        : Shape.of(within, List.of(Map.of("anyOf", alternatives)), effort);
  }

  private static Set<String> names(List<Shape> shapes) {
    Set<String> names = new LinkedHashSet<>();
    shapes.forEach(shape -> names.addAll(shape.declared()));
    return names;
  }

  private Set<Integer> ids(List<Object> schemas) {
    return schemas.stream()
        .map(schema -> ids.computeIfAbsent(schema, _ -> ids.size()))
        .collect(Collectors.toSet());
  }
}
