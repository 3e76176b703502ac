package io.starling.distribution.arguments;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;

/** Boundary and ill-typed values. None of them is a URL or an absolute path. */
final class OddValues {

  static final List<Object> ALL =
      Arrays.asList(
          null,
          true,
          0L,
          -1L,
          1L << 31,
          1L << 53,
          Long.MAX_VALUE,
          Long.MIN_VALUE,
          BigInteger.TWO.pow(64),
          0.5,
          1e300,
          Double.NaN,
          "",
          " ",
          ".",
          "a..b",
          "#",
          "@",
          "@AQ",
          "%s{{[(\\",
          "\0!",
          "ü\n😀",
          "x".repeat(70_000),
          "-1",
          "9223372036854775807",
          "99999999999999d",
          "+999999999-12-31T23:59:59Z",
          "0000-01-01T00:00:00Z",
          new byte[] {-1},
          List.of(),
          Collections.singletonList(null),
          List.of("", 1L),
          List.of(Map.of()),
          Map.of(),
          Collections.singletonMap("", null),
          nested(500));

  private OddValues() {}

  static Object nested(int levels) {
    return levels == 0 ? 1L : Map.of("a", nested(levels - 1));
  }

  static List<Object> sample(int count, Random random) {
    List<Object> shuffled = new ArrayList<>(ALL);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, count);
  }

  /**
   * Returns, for each part of a value at any depth, the function that copies the value with that
   * part replaced.
   */
  static List<Function<Object, Object>> slotsIn(Object value) {
    List<Function<Object, Object>> slots = new ArrayList<>();
    if (value instanceof Map<?, ?> map) {
      new TreeMap<Object, Object>(map)
          .forEach((key, part) -> addSlots(slots, part, other -> with(map, key, other)));
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        int index = i;
        addSlots(slots, list.get(i), other -> with(list, index, other));
      }
    }
    return slots;
  }

  private static void addSlots(
      List<Function<Object, Object>> slots, Object part, Function<Object, Object> replace) {
    slots.add(replace);
    slotsIn(part).forEach(inner -> slots.add(inner.andThen(replace)));
  }

  static <K> Map<K, Object> with(Map<? extends K, ?> map, K key, Object value) {
    Map<K, Object> copy = new LinkedHashMap<>(map);
    copy.put(key, value);
    return copy;
  }

  private static List<Object> with(List<?> list, int index, Object value) {
    List<Object> copy = new ArrayList<>(list);
    copy.set(index, value);
    return copy;
  }
}
