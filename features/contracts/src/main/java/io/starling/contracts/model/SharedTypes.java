package io.starling.contracts.model;

import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.SchemaSet;
import io.starling.kit.schema.SchemaView;
import io.starling.kit.schema.Subschemas;
import io.starling.kit.schema.WampSchema;
import io.starling.wamp.message.Untyped;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The types of a contract. Agents and comparisons need schemas that stand alone, so this class adds
 * the types that a schema uses to its {@code $defs}.
 */
public final class SharedTypes {

  /** The start of a reference to a shared type. */
  public static final String PREFIX = "#/types/";

  private static final String DEFS = "$defs";

  /** A type's fixed overhead in a schema, counted in values. */
  private static final int ENTRY_SIZE = 5;

  /** A type whose references point to {@code $defs}. */
  private record Definition(Object schema, Set<String> uses, long size) {}

  private final Map<String, Object> written;
  private final SchemaSet validators;
  private final Map<String, Definition> definitions = new HashMap<>();

  SharedTypes(Map<String, Object> written) {
    this.written = written;
    Map<String, Object> root = Map.of("types", written);
    this.validators =
        new SchemaSet(it -> it.startsWith(PREFIX) ? JsonPointers.resolve(root, it) : null);
    written.forEach((name, schema) -> definitions.put(name, definition(schema)));
  }

  private static Definition definition(Object schema) {
    Set<String> uses = new LinkedHashSet<>();
    Object rewritten =
        Subschemas.withReferences(
            schema,
            reference -> {
              if (!reference.startsWith(PREFIX)) {
                return reference;
              }
              String path = reference.substring(PREFIX.length());
              uses.add(path.split("/", 2)[0]);
              return "#/" + DEFS + "/" + path;
            });
    return new Definition(rewritten, uses, ENTRY_SIZE + valuesIn(schema));
  }

  private static long valuesIn(@Nullable Object value) {
    Collection<?> parts = value instanceof Map<?, ?> map ? map.values() : Untyped.list(value);
    long count = value instanceof String text ? 1 + text.length() / 64 : 1;
    for (Object part : parts) {
      count += valuesIn(part);
    }
    return count;
  }

  Map<String, Object> written() {
    return written;
  }

  /** Returns a schema's validator. All validators of a contract share the compiled types. */
  public WampSchema validator(Object schema) {
    return validators.schema(schema);
  }

  /** Returns a schema that refers to nothing outside itself. */
  public Object standalone(Object schema) {
    Definition own = definition(schema);
    if (own.uses.isEmpty()) {
      return schema;
    }
    Map<String, Object> result = Untyped.members(own.schema);
    Map<String, Object> defs = new LinkedHashMap<>(Untyped.members(result.get(DEFS)));
    reachable(own).forEach((name, type) -> defs.put(name, type.schema));
    result.put(DEFS, defs);
    return result;
  }

  /** Returns the names of the types that a schema uses, directly or through other types. */
  Set<String> usedBy(Object schema) {
    return reachable(definition(schema)).keySet();
  }

  /** Returns about how many values the {@link #standalone} form of a schema has. */
  long standaloneSize(Object schema) {
    Definition own = definition(schema);
    return own.size + reachable(own).values().stream().mapToLong(Definition::size).sum();
  }

  private Map<String, Definition> reachable(Definition start) {
    Map<String, Definition> found = new LinkedHashMap<>();
    Deque<String> pending = new ArrayDeque<>(start.uses);
    for (String name = pending.poll(); name != null; name = pending.poll()) {
      Definition type = definitions.get(name);
      if (type != null && found.put(name, type) == null) {
        pending.addAll(type.uses);
      }
    }
    return found;
  }

  /**
   * Returns the properties that a schema declares itself, or in its references and alternatives.
   */
  public Set<String> propertiesOf(@Nullable Object schema) {
    Object root = schema == null ? true : standalone(schema);
    return new SchemaView(root, root).possibleProperties();
  }
}
