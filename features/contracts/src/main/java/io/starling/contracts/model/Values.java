package io.starling.contracts.model;

import io.starling.wamp.message.Untyped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists of strings in parsed JSON values. */
public final class Values {

  private Values() {}

  /** Returns whether a value is a string, or a list of strings. */
  static boolean areStrings(@Nullable Object value) {
    return value instanceof String
        || (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance));
  }

  /** Returns the items of a list as strings. */
  public static List<String> strings(@Nullable Object value) {
    return Untyped.list(value).stream().map(String::valueOf).toList();
  }
}
