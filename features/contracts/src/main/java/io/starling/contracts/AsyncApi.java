package io.starling.contracts;

import io.starling.contracts.model.Contract;
import io.starling.contracts.model.Example;
import io.starling.contracts.model.NamedError;
import io.starling.contracts.model.Procedure;
import io.starling.contracts.model.SharedTypes;
import io.starling.contracts.model.Topic;
import io.starling.contracts.model.Values;
import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.Subschemas;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a contract as AsyncAPI 3.0, from the service's point of view: it receives calls and
 * replies to them, and it sends events.
 */
final class AsyncApi {

  private static final String SCHEMAS = "#/components/schemas/";
  private static final Map<String, String> TUPLE_KEYWORDS =
      Map.of("prefixItems", "items", "items", "additionalItems");

  private final Map<String, Object> channels = new LinkedHashMap<>();
  private final Map<String, Object> operations = new LinkedHashMap<>();
  private final Map<String, Object> schemas = new LinkedHashMap<>();
  private final Contract contract;

  private AsyncApi(Contract contract) {
    this.contract = contract;
  }

  static Map<String, Object> of(Contract contract) {
    AsyncApi api = new AsyncApi(contract);
    contract
        .types()
        .forEach((name, schema) -> api.schemas.put(name, api.converted(schema, schema, name)));
    contract.procedures().forEach(api::addProcedure);
    contract.topics().forEach(api::addTopic);
    Map<String, Object> info = new LinkedHashMap<>();
    info.put("title", contract.title().isEmpty() ? contract.name() : contract.title());
    info.put("version", contract.version().isEmpty() ? "0" : contract.version());
    put(info, "description", contract.description());

    Map<String, Object> document = new LinkedHashMap<>();
    document.put("asyncapi", "3.0.0");
    document.put("info", info);
    document.put("defaultContentType", "application/json");
    document.put("channels", api.channels);
    document.put("operations", api.operations);
    document.put("components", Map.of("schemas", api.schemas));
    return document;
  }

  private void addProcedure(Procedure procedure) {
    String id = unique(procedure.uri(), channels);
    Map<String, Object> messages = new LinkedHashMap<>();
    List<Example> examples = procedure.examples();
    List<Example> successes = examples.stream().filter(it -> it.error() == null).toList();
    messages.put(
        "call",
        message(
            id + ".arguments", procedure.arguments(), examples.stream().map(Example::arguments)));
    messages.put(
        "result",
        message(id + ".result", procedure.result(), successes.stream().map(Example::result)));
    if (procedure.progress() != null) {
      Stream<?> progress = examples.stream().flatMap(it -> it.progress().stream());
      messages.put("progress", message(id + ".progress", procedure.progress(), progress));
    }
    for (NamedError error : procedure.errors()) {
      Stream<Example> failures = examples.stream().filter(it -> error.uri().equals(it.error()));
      Map<String, Object> message =
          message(id + "." + error.uri(), error.details(), failures.map(Example::details));
      message.put("name", error.uri());
      put(message, "description", error.description());
      messages.put(unique(error.uri(), messages), message);
    }
    channels.put(id, channel(procedure.uri(), messages));

    Map<String, Object> operation =
        operation("receive", id, procedure.title(), procedure.description());
    operation.put("messages", references(id, Stream.of("call")));
    Map<String, Object> reply = new LinkedHashMap<>();
    reply.put("channel", reference("#/channels/" + id));
    reply.put("messages", references(id, messages.keySet().stream().skip(1)));
    operation.put("reply", reply);
    put(operation, "x-wamp-positional", procedure.positional());
  }

  private void addTopic(Topic topic) {
    String id = unique(topic.uri().text(), channels);
    Stream<?> examples = topic.examples().stream().map(Example::payload);
    Map<String, Object> channel =
        channel(
            topic.uri().text(),
            Map.of("event", message(id + ".payload", topic.payload(), examples)));
    Map<String, Object> parameters = new LinkedHashMap<>();
    for (String name : topic.uri().parameters()) {
      Map<String, Object> schema = Untyped.members(topic.parameters().get(name));
      Map<String, Object> parameter = new LinkedHashMap<>();
      put(parameter, "description", schema.get("description"));
      put(parameter, "enum", Values.strings(schema.get("enum")));
      parameters.put(name, parameter);
    }
    put(channel, "parameters", parameters);
    channels.put(id, channel);
    operation("send", id, topic.title(), topic.description())
        .put("messages", references(id, Stream.of("event")));
  }

  private static Map<String, Object> channel(String address, Map<String, Object> messages) {
    Map<String, Object> channel = new LinkedHashMap<>();
    channel.put("address", address);
    channel.put("messages", messages);
    return channel;
  }

  private Map<String, Object> operation(String action, String id, String title, String text) {
    Map<String, Object> operation = new LinkedHashMap<>();
    operation.put("action", action);
    operation.put("channel", reference("#/channels/" + id));
    put(operation, "title", title);
    put(operation, "description", text);
    operations.put(id, operation);
    return operation;
  }

  private Map<String, Object> message(String name, @Nullable Object schema, Stream<?> examples) {
    Map<String, Object> message = new LinkedHashMap<>();
    if (schema != null) {
      String id = unique(name, schemas);
      schemas.put(id, converted(schema, schema, id));
      message.put("payload", reference(SCHEMAS + id));
    }
    // In AsyncAPI 3.0, an example's payload must be an object.
    put(
        message,
        "examples",
        examples.filter(Map.class::isInstance).map(it -> Map.of("payload", it)).toList());
    return message;
  }

  /**
   * AsyncAPI's schemas extend draft 7, where $ref has no siblings and tuples have other keywords.
   */
  private Object converted(Object schema, Object root, String rootId) {
    if (!(schema instanceof Map)) {
      return schema;
    }
    Map<String, Object> copy =
        Untyped.members(Subschemas.map(schema, (_, it) -> converted(it, root, rootId)));
    copy.keySet().removeAll(List.of("$schema", "discriminator"));
    if (copy.remove("prefixItems") instanceof List<?> prefix) {
      put(copy, "additionalItems", copy.put("items", prefix));
    }
    put(copy, "dependencies", copy.remove("dependentRequired"));
    if (copy.get("enum") instanceof List<?> values) {
      copy.put("enum", values.stream().distinct().toList());
      if (values.isEmpty()) { // Draft 7 requires at least one value.
        copy.remove("enum");
        addCondition(copy, Map.of("not", Map.of()));
      }
    }
    if (copy.remove("$ref") instanceof String target) {
      Object reference =
          reference(
              target.startsWith(SharedTypes.PREFIX)
                  ? SCHEMAS + path(contract.types(), target.substring(SharedTypes.PREFIX.length()))
                  : SCHEMAS + path(Map.of(rootId, root), rootId + target.substring(1)));
      if (copy.isEmpty()) {
        return reference;
      }
      addCondition(copy, reference);
    }
    return copy;
  }

  private static void addCondition(Map<String, Object> schema, Object condition) {
    List<Object> all = new ArrayList<>(Untyped.list(schema.get("allOf")));
    all.add(condition);
    schema.put("allOf", all);
  }

  /** Returns the path to a subschema after the conversion, which renames the keywords of tuples. */
  private static String path(Map<String, Object> roots, String written) {
    List<String> segments = new ArrayList<>();
    Object at = roots;
    for (String segment : written.split("/", -1)) {
      boolean isTuple = Untyped.members(at).get("prefixItems") instanceof List;
      segments.add(isTuple ? TUPLE_KEYWORDS.getOrDefault(segment, segment) : segment);
      at = at == null ? null : JsonPointers.resolve(at, "#/" + segment);
    }
    return String.join("/", segments);
  }

  private static List<?> references(String channel, Stream<String> messages) {
    return messages.map(name -> reference("#/channels/" + channel + "/messages/" + name)).toList();
  }

  private static Map<String, Object> reference(String target) {
    return Map.of("$ref", target);
  }

  /** Returns a key that AsyncAPI allows, and that a map does not have yet. */
  private static String unique(String name, Map<String, Object> taken) {
    String key = name.replaceAll("[{}]", "").replaceAll("[^A-Za-z0-9_.-]", "_");
    String unique = key;
    for (int number = 2; taken.containsKey(unique); number++) {
      unique = key + "_" + number;
    }
    return unique;
  }

  /** Adds a member unless it is missing or empty. */
  private static void put(Map<String, Object> object, String key, @Nullable Object value) {
    if (value != null && !List.of("", List.of(), Map.of()).contains(value)) {
      object.put(key, value);
    }
  }
}
