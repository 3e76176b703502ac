package io.starling.contracts.generate;

import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.Subschemas;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Resolves {@code $ref}, and recognizes a definition that several procedures repeat. */
final class References {

  private static final String SHARED = "#/types/";

  /** A definition's content as a number, and the local references in it. */
  private record Content(int id, Set<String> references) {}

  private final Map<String, Object> types;
  private final Map<Map<String, Object>, Content> contents = new HashMap<>();
  private final Map<SchemaNode, Content> contentsByPlace = new HashMap<>();

  References(Map<String, Object> types) {
    this.types = types;
  }

  static String toShared(String name) {
    return SHARED + name;
  }

  /** Returns the target of a reference in a schema. A missing target allows any value. */
  SchemaNode target(SchemaNode from, String reference) {
    if (!reference.startsWith(SHARED)) {
      return from.at(JsonPointers.resolve(from.root, reference));
    }
    String name = reference.substring(SHARED.length()).split("/", 2)[0];
    return SchemaNode.top(types.get(name))
        .at(JsonPointers.resolve(Map.of("types", types), reference));
  }

  /** Returns equal values for references whose targets, and all that those refer to, are equal. */
  Object identity(SchemaNode from, String reference) {
    if (reference.startsWith(SHARED)) {
      return reference;
    }
    Map<String, Integer> reachable = new HashMap<>();
    Deque<String> pending = new ArrayDeque<>(List.of(reference));
    for (String next = pending.poll(); next != null; next = pending.poll()) {
      if (!reachable.containsKey(next)) {
        Content content = contentsByPlace.computeIfAbsent(target(from, next), this::contentOf);
        reachable.put(next, content.id);
        pending.addAll(content.references);
      }
    }
    return List.of(reference, reachable);
  }

  private Content contentOf(SchemaNode definition) {
    Set<String> references = Subschemas.references(definition.keywords());
    references.removeIf(it -> it.startsWith(SHARED));
    Content fresh = new Content(contents.size(), references);
    return contents.computeIfAbsent(definition.keywords(), _ -> fresh);
  }
}
