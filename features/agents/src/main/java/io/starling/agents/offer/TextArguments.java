package io.starling.agents.offer;

import io.starling.agents.rpc.RpcMessage;
import io.starling.documents.json.Json;
import io.starling.router.port.ValueMemory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Arguments that agents can only give as texts: those of prompts, and those in the URI of a
 * resource. A number, for which the schema asks, comes as {@code "3"}.
 */
final class TextArguments {

  private TextArguments() {}

  /**
   * Returns the arguments as the schema of a procedure wants them. A text that is no such value
   * stays as it is, and an empty one is as none.
   *
   * @param memory for what is in them
   */
  static Map<String, @Nullable Object> read(
      Offer offer, Map<String, ?> given, LongConsumer memory) {
    Map<String, @Nullable Object> schemas =
        RpcMessage.dict(offer.argumentSchema().get("properties"));
    Map<String, @Nullable Object> read = new LinkedHashMap<>();
    given.forEach(
        (name, value) -> {
          if (!(value instanceof String text) || takesText(RpcMessage.dict(schemas.get(name)))) {
            read.put(name, value);
          } else if (!text.isEmpty()) {
            read.put(name, valueOf(text, memory));
          }
        });
    return read;
  }

  private static boolean takesText(Map<String, ?> schema) {
    if (schema.get("type") instanceof List<?> types) {
      return types.contains("string");
    }
    if (schema.get("type") != null) {
      return "string".equals(schema.get("type"));
    }
    if (schema.get("enum") instanceof List<?> values) {
      return values.stream().anyMatch(String.class::isInstance);
    }
    List<?> choices =
        Stream.of("anyOf", "oneOf")
            .flatMap(key -> schema.get(key) instanceof List<?> list ? list.stream() : Stream.of())
            .toList();
    return choices.isEmpty()
        || choices.stream().anyMatch(choice -> takesText(RpcMessage.dict(choice)));
  }

  private static @Nullable Object valueOf(String text, LongConsumer memory) {
    try {
      return Json.read(text, memory);
    } catch (ValueMemory.Refusal full) {
      throw full;
    } catch (IllegalArgumentException other) {
      return text;
    }
  }
}
