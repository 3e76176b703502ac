package io.starling.client;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads the dictionaries that the router's own procedures return. */
final class RouterValues {

  private RouterValues() {}

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The router defines the types.
  static <T> T field(Map<?, ?> fields, String name) {
    return (T) Objects.requireNonNull(fields.get(name), name);
  }

  static int count(Map<?, ?> fields, String name) {
    return RouterValues.<Number>field(fields, name).intValue();
  }

  static List<Object> args(Map<?, ?> stored) {
    return stored.containsKey("args") ? field(stored, "args") : List.of();
  }

  static Map<String, Object> kwargs(Map<?, ?> stored) {
    return stored.containsKey("kwargs") ? field(stored, "kwargs") : Map.of();
  }
}
