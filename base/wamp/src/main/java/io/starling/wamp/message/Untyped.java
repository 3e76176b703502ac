package io.starling.wamp.message;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lenient access to parsed values: a missing value, or one of another type, counts as empty. */
public final class Untyped {

  private Untyped() {}

  /** Returns the value if it is a list. */
  public static List<?> list(@Nullable Object value) {
    return value instanceof List<?> list ? list : List.of();
  }

  /** Returns the value if it is a map. */
  public static Map<?, ?> object(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? map : Map.of();
  }

  /** Like {@link #object}, for parsed JSON or YAML. The members can include nulls. */
  @SuppressWarnings("unchecked") // Parsed objects have string keys.
  public static Map<String, Object> members(@Nullable Object value) {
    return (Map<String, Object>) object(value);
  }

  /** Returns a modifiable, shallow copy of a map, with its keys as strings and in their order. */
  public static Map<String, @Nullable Object> dict(@Nullable Object value) {
    Map<String, @Nullable Object> dict = new LinkedHashMap<>();
    object(value).forEach((key, member) -> dict.put(String.valueOf(key), member));
    return dict;
  }
}
