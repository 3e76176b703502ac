package io.starling.administration;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A list's sort order, from the keyword {@code sort}. It names a key such as {@code authid} or
 * {@code transport.peer}; a leading minus sorts in descending order. Ties are broken by the
 * objects' whole content.
 *
 * @param key the key whose values are compared
 * @param isFalling true for descending order
 */
record Order(String key, boolean isFalling) implements Comparator<Map<?, ?>> {

  /** The keys of a cursor for {@code after}. */
  private static final String VALUE = "=value";

  private static final String TEXT = "=text";

  /** The maximum length of the tie-breaking text. A longer one becomes a prefix and a hash. */
  private static final int TEXT_MAX = 400;

  /** Only so many characters of a value are compared, so that a cursor fits in a URL. */
  private static final int VALUE_MAX = 200;

  /** Returns the call's sort order; null for the default order. */
  static @Nullable Order of(AdminCall call) {
    String sort = call.textKeyword("sort");
    return sort == null || sort.isEmpty() ? null : of(sort);
  }

  private static Order of(String sort) {
    boolean isFalling = sort.startsWith("-");
    return new Order(isFalling ? sort.substring(1) : sort, isFalling);
  }

  /** Returns a short cursor that represents an object in {@code after}. */
  Map<String, @Nullable Object> placeOf(Map<?, ?> object) {
    Map<String, @Nullable Object> place = new TreeMap<>();
    place.put(VALUE, value(object));
    place.put(TEXT, text(object));
    return place;
  }

  @Override
  public int compare(Map<?, ?> one, Map<?, ?> other) {
    int order = compareValues(value(one), value(other));
    if (order == 0) {
      return text(one).compareTo(text(other));
    }
    return isFalling ? -order : order;
  }

  private static String text(Map<?, ?> object) {
    if (object.get(TEXT) instanceof String text) {
      return text;
    }
    String text = Pages.ordered(object).toString();
    return text.length() <= TEXT_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, TEXT_MAX / 2))
            + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
  }

  private @Nullable Object value(Map<?, ?> object) {
    Object value = wholeValue(object);
    if (value == null || value instanceof Number) {
      return value;
    }
    String text = value.toString();
    return text.codePointCount(0, text.length()) <= VALUE_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, VALUE_MAX));
  }

  private @Nullable Object wholeValue(Map<?, ?> object) {
    if (object.containsKey(VALUE)) {
      return object.get(VALUE);
    }
    Object value = object;
    for (String name : key.split("\\.", -1)) {
      value = value instanceof Map<?, ?> map ? map.get(name) : null;
    }
    return value;
  }

  /** Missing values sort first, then numbers, then strings. */
  private static int compareValues(@Nullable Object one, @Nullable Object other) {
    if (one instanceof Number number && other instanceof Number another) {
      return Double.compare(number.doubleValue(), another.doubleValue());
    }
    int kinds = Integer.compare(kind(one), kind(other));
    return kinds == 0
        ? String.CASE_INSENSITIVE_ORDER.compare(String.valueOf(one), String.valueOf(other))
        : kinds;
  }

  private static int kind(@Nullable Object value) {
    return switch (value) {
      case null -> 0;
      case Number _ -> 1;
      default -> 2;
    };
  }
}
