package io.starling.distribution.arguments;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.WampSchema;
import io.starling.node.testing.HttpGet;
import io.starling.node.testing.TestNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A node's {@code /openapi.json}, as a validator of real results. It is stricter than a client,
 * because it also reports fields that are not declared.
 */
final class ServedDescription {

  private final Map<String, Object> document;
  private final Map<Object, WampSchema> compiled = new HashMap<>();

  ServedDescription(TestNode node) throws IOException {
    String address = node.node().listeners().get("admin-http").getFirst();
    HttpGet response = HttpGet.of("http://" + address + "/openapi.json");
    assertThat(response.statusCode()).as("see the node's log").isEqualTo(200);
    document = object(Json.read(response.body()));
  }

  /** Returns the object at a path of keys; it is empty if a key is missing. */
  @SuppressWarnings("unchecked") // The keys of JSON objects are strings.
  static Map<String, Object> object(Object root, String... keys) {
    Map<String, Object> found = (Map<String, Object>) root;
    for (String key : keys) {
      found = (Map<String, Object>) found.getOrDefault(key, Map.of());
    }
    return found;
  }

  static String nameIn(String reference) {
    return reference.substring(reference.lastIndexOf('/') + 1);
  }

  Map<String, Object> at(String... keys) {
    return object(document, keys);
  }

  /** Returns how a result deviates from its declaration, if its procedure is administrative. */
  List<String> faultsOfResult(String procedure, List<?> args) {
    Map<String, Object> schema = at("x-procedures", procedure, "result");
    return schema.isEmpty() ? List.of() : faults(schema, args.isEmpty() ? null : args.getFirst());
  }

  /** Returns how a text deviates from the description of a request body or a response. */
  List<String> faultsOfBody(Map<String, Object> described, String body) {
    Map<String, Object> schema = object(described, "content", "application/json", "schema");
    if (described.isEmpty() || schema.isEmpty() != body.isEmpty()) {
      return List.of("not described");
    }
    return body.isEmpty() ? List.of() : faults(schema, Json.read(body));
  }

  private synchronized List<String> faults(Map<String, Object> schema, Object value) {
    return new CheckBudget(Long.MAX_VALUE, IllegalStateException::new)
        .run(
            () ->
                compiled.computeIfAbsent(schema, it -> WampSchema.read(closed(it))).faults(value));
  }

  /** Inlines references, and forbids undeclared fields. */
  private Object closed(Object part) {
    return switch (part) {
      case Map<?, ?> map when map.get("$ref") instanceof String reference ->
          closed(at("components", "schemas", nameIn(reference)));
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new HashMap<>(map);
        copy.replaceAll((_, value) -> closed(value));
        if ("object".equals(map.get("type"))) {
          copy.putIfAbsent("additionalProperties", false);
        }
        yield copy;
      }
      case List<?> list -> list.stream().map(this::closed).toList();
      default -> part;
    };
  }
}
