package io.starling.agents.offer;

import io.starling.documents.json.Json;
import io.starling.kit.schema.SchemaView;
import io.starling.router.port.ValueMemory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses the arguments of prompts and resource URIs, which agents can only send as strings. For
 * example, a number arrives as {@code "3"}.
 */
final class TextArguments {

  private static final int ALTERNATIVES_MAX = 256;

  private TextArguments() {}

  /**
   * Parses as JSON each argument whose schema allows no string. Such an argument is omitted if
   * empty, and unchanged if it is not valid JSON.
   *
   * @param memory is charged for the parsed values
   */
  static Map<String, @Nullable Object> read(
      Offer offer, Map<String, ?> given, LongConsumer memory) {
    Map<String, SchemaView> schemas = SchemaView.of(offer.argumentSchema()).properties();
    Map<String, @Nullable Object> read = new LinkedHashMap<>();
    given.forEach(
        (name, value) -> {
          if (!(value instanceof String text) || takesText(schemas.get(name))) {
            read.put(name, value);
          } else if (!text.isEmpty()) {
            read.put(name, valueOf(text, memory));
          }
        });
    return read;
  }

  /** Returns whether any alternative takes a string, or there are too many to tell. */
  private static boolean takesText(@Nullable SchemaView argument) {
    if (argument == null) {
      return true;
    }
    List<SchemaView> all = new ArrayList<>(List.of(argument));
    for (int i = 0; i < all.size(); i++) {
      SchemaView schema = all.get(i);
      boolean takesText;
      Object type = schema.get("type");
      if (type != null) {
        takesText =
            type instanceof List<?> types ? types.contains("string") : type.equals("string");
      } else if (schema.get("enum") instanceof List<?> values) {
        takesText = values.stream().anyMatch(String.class::isInstance);
      } else {
        List<SchemaView> alternatives = schema.alternatives().limit(ALTERNATIVES_MAX).toList();
        all.addAll(alternatives);
        takesText = alternatives.isEmpty() || all.size() > ALTERNATIVES_MAX;
      }
      if (takesText) {
        return true;
      }
    }
    return false;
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
