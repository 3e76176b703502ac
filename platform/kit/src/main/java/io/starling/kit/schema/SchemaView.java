package io.starling.kit.schema;

import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a schema's keywords through {@code $ref} and {@code allOf}. The nearest keyword wins, so a
 * view serves to describe values, but not to validate them.
 *
 * @param root the document against which references resolve
 * @param schema in the {@link StandardForm}; null allows any value
 */
public record SchemaView(Object root, @Nullable Object schema) {

  /** Bounds the work, because many properties can refer to the same long chain. */
  private static final int PARTS_MAX = 64;

  /** Returns the view of a description's schema. */
  public static SchemaView of(@Nullable Object written) {
    Object standard = StandardForm.of(written);
    return new SchemaView(standard, standard);
  }

  /** Returns the value of a keyword; null if no part has it. */
  public @Nullable Object get(String keyword) {
    return all(keyword).findFirst().orElse(null);
  }

  /** Returns the declared properties, in their order. */
  public Map<String, SchemaView> properties() {
    Map<String, SchemaView> found = new LinkedHashMap<>();
    all("properties")
        .flatMap(it -> Untyped.members(it).entrySet().stream())
        .forEach(it -> found.putIfAbsent(it.getKey(), new SchemaView(root, it.getValue())));
    return found;
  }

  /** Returns the names of the required properties. */
  public Set<String> required() {
    return all("required")
        .flatMap(it -> Untyped.list(it).stream())
        .map(String::valueOf)
        .collect(Collectors.toSet());
  }

  /** Returns the schemas under {@code anyOf} and {@code oneOf}. */
  public Stream<SchemaView> alternatives() {
    return Stream.of("anyOf", "oneOf")
        .flatMap(it -> Untyped.list(get(it)).stream())
        .map(it -> new SchemaView(root, it));
  }

  /** Returns the names of the properties of any part or alternative, however many there are. */
  public Set<String> possibleProperties() {
    return parts(Integer.MAX_VALUE, "allOf", "anyOf", "oneOf").stream()
        .flatMap(it -> Untyped.members(it.get("properties")).keySet().stream())
        .collect(Collectors.toSet());
  }

  private Stream<Object> all(String keyword) {
    return parts(PARTS_MAX, "allOf").stream().flatMap(it -> Stream.ofNullable(it.get(keyword)));
  }

  private List<Map<String, Object>> parts(int max, String... combinations) {
    List<Map<String, Object>> parts = new ArrayList<>(List.of(Untyped.members(schema)));
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < parts.size(); i++) {
      Map<String, Object> part = parts.get(i);
      Object target = part.get("$ref") instanceof String it ? JsonPointers.resolve(root, it) : null;
      Stream.concat(
              Stream.ofNullable(target),
              Stream.of(combinations).flatMap(it -> Untyped.list(part.get(it)).stream()))
          .limit(max - parts.size())
          .filter(seen::add)
          .forEach(it -> parts.add(Untyped.members(it)));
    }
    return parts;
  }
}
