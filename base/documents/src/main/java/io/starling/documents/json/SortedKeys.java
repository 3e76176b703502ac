package io.starling.documents.json;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Orders the keys of generated JSON, so that every run writes the same text. */
public final class SortedKeys {

  private SortedKeys() {}

  /** Returns a copy in which all objects are sorted. The value must not contain null. */
  public static Object of(Object value) {
    return switch (value) {
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new TreeMap<>(map);
        copy.replaceAll((_, member) -> of(member));
        yield copy;
      }
      case List<?> list -> list.stream().map(SortedKeys::of).toList();
      default -> value;
    };
  }
}
