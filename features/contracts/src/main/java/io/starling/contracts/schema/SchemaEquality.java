package io.starling.contracts.schema;

import io.starling.documents.json.Json;
import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.Subschemas;
import io.starling.wamp.message.Untyped;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Finds schemas of two roots that differ only in their documentation and type names. */
final class SchemaEquality {

  private static final Set<String> NOTES =
      Set.of(
          ("title description examples example deprecated readOnly writeOnly $comment"
                  + " $defs definitions $schema $anchor id discriminator")
              .split(" ", -1));

  /** A schema's own keywords as text, and its subschemas by pointer. */
  private record Outline(int id, String keywords, Map<String, Object> parts) {}

  private final Object leftRoot;
  private final Object rightRoot;
  private final Effort effort;
  private final IdentityHashMap<Object, Outline> leftOutlines = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Outline> rightOutlines = new IdentityHashMap<>();
  private final Map<List<Integer>, Boolean> known = new HashMap<>();

  SchemaEquality(Object leftRoot, Object rightRoot, Effort effort) {
    this.leftRoot = leftRoot;
    this.rightRoot = rightRoot;
    this.effort = effort;
  }

  boolean areEqual(Object leftSchema, Object rightSchema) {
    Set<List<Integer>> assumed = new HashSet<>();
    Deque<List<Object>> pending = new ArrayDeque<>(List.of(List.of(leftSchema, rightSchema)));
    for (List<Object> pair = pending.poll(); pair != null; pair = pending.poll()) {
      effort.spend(1);
      Outline left = outline(pair.getFirst(), leftRoot, leftOutlines);
      Outline right = outline(pair.getLast(), rightRoot, rightOutlines);
      List<Integer> ids = List.of(left.id, right.id);
      Boolean isEqual = known.get(ids);
      if (Boolean.TRUE.equals(isEqual) || !assumed.add(ids)) {
        continue;
      }
      if (isEqual != null
          || !left.keywords.equals(right.keywords)
          || !left.parts.keySet().equals(right.parts.keySet())) {
        known.put(ids, false);
        return false;
      }
      left.parts.forEach(
          (at, part) -> pending.add(List.of(part, Objects.requireNonNull(right.parts.get(at)))));
    }
    assumed.forEach(ids -> known.put(ids, true));
    return true;
  }

  /** Returns whether two schemas agree in some keywords. */
  boolean agreeIn(List<String> keywords, Map<String, Object> left, Map<String, Object> right) {
    Map<String, Object> leftPart = new HashMap<>(left);
    Map<String, Object> rightPart = new HashMap<>(right);
    leftPart.keySet().retainAll(keywords);
    rightPart.keySet().retainAll(keywords);
    effort.spend(16);
    return leftPart.keySet().equals(rightPart.keySet()) && areEqual(leftPart, rightPart);
  }

  private static Outline outline(
      Object schema, Object root, IdentityHashMap<Object, Outline> outlines) {
    Outline outline = outlines.get(schema);
    if (outline == null) {
      Map<String, Object> own = new TreeMap<>(Untyped.members(schema));
      own.keySet()
          .removeIf(
              keyword ->
                  NOTES.contains(keyword)
                      || (keyword.startsWith("x-") && !keyword.equals(Formats.UNCHECKED_PATTERN)));
      Map<String, Object> parts = Subschemas.of(own);
      if (own.remove("$ref") instanceof String reference) {
        parts.put("/$ref", Objects.requireNonNull(JsonPointers.resolve(root, reference)));
      }
      List<?> tuple = Untyped.list(own.get("prefixItems"));
      own.replaceAll((keyword, value) -> Subschemas.holdsSchemas(keyword) ? "" : value);
      own.replace(
          "prefixItems",
          tuple.stream().map(it -> Untyped.members(it).getOrDefault("title", "")).toList());
      outline =
          new Outline(outlines.size(), Json.write(schema instanceof Map ? own : schema), parts);
      outlines.put(schema, outline);
    }
    return outline;
  }
}
