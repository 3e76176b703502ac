package io.starling.contracts.schema;

import io.starling.contracts.schema.Shape.Bound;
import io.starling.documents.json.Json;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.WampSchema;
import io.starling.wamp.message.Untyped;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Generates values that match a schema, for mocks and tests. The same seed gives the same value.
 */
public final class SampleValues {

  private static final int ATTEMPTS = 50;
  private static final int TYPICAL_ATTEMPTS = 5;

  /** Below this depth, values have only their required parts, so recursive types end. */
  private static final int OPTIONAL_DEPTH = 4;

  private static final int SIZE_MAX = 10_000;
  private static final String TEXT = "string";
  private static final int[] CHARACTERS = "abcxyz019 é😀".codePoints().toArray();

  private static final Map<String, String> FORMATS =
      Map.of(
          "date-time", "2025-01-31T12:00:00Z",
          "date", "2025-01-31",
          "time", "12:00:00Z",
          "duration", "PT5M",
          "email", "ada@example.com",
          "hostname", "example.com",
          "ipv4", "192.0.2.1",
          "ipv6", "2001:db8::1",
          "uri", "https://example.com/",
          "uuid", "6f1c2b9e-3d47-4a58-9b10-7c2e5d8a4f03");

  /** The choices so far lead to no value. */
  static final class DeadEnd extends RuntimeException {
    private static final long serialVersionUID = 1;

    DeadEnd() {
      super(null, null, false, false);
    }
  }

  private final Object root;
  private final RandomGenerator random;
  private final Effort effort = new Effort();

  /** Whether to prefer a value that looks real to one that tests a limit. */
  private final boolean isTypical;

  private SampleValues(Object root, RandomGenerator random, boolean isTypical) {
    this.root = root;
    this.random = random;
    this.isTypical = isTypical;
  }

  /**
   * Returns a valid value for a standalone schema. If possible, the value has all optional fields,
   * and follows the keywords {@code examples}, {@code default} and {@code format}.
   *
   * @throws IllegalArgumentException if it finds none, such as for a narrow {@code pattern}
   */
  public static @Nullable Object typical(Object schema) {
    WampSchema validator = WampSchema.of(schema);
    RandomGenerator random = new SplittableRandom(1);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        Object value =
            new SampleValues(schema, random, attempt < TYPICAL_ATTEMPTS).value(List.of(schema), 0);
        if (CheckBudget.forSchemas().run(() -> validator.violation(value)) == null) {
          return value;
        }
      } catch (DeadEnd | Effort.TooComplex _) {
        // Other choices may succeed.
      }
    }
    throw new IllegalArgumentException("no value can be generated for the schema");
  }

  /**
   * Returns a value that is valid, unless the schema has a pattern, a oneOf, an opaque keyword, or
   * a constant object or array that other keywords contradict.
   */
  static @Nullable Object candidate(Object schema, RandomGenerator random) {
    return new SampleValues(schema, random, false).value(List.of(schema), 0);
  }

  private @Nullable Object value(List<Object> schemas, int depth) {
    if (depth > 10 * OPTIONAL_DEPTH) {
      throw new DeadEnd();
    }
    Shape shape =
        pick(Shape.of(root, schemas, effort), it -> !it.types().equals(Set.of(ValueType.NULL)));
    Object suggested = isTypical ? suggestion(shape) : null;
    if (suggested != null) {
      return suggested;
    }
    List<?> listed = shape.values();
    if (listed != null) {
      return pick(listed.stream().filter(shape::allowsScalar).toList());
    }
    Set<ValueType> types = shape.types();
    boolean isObject =
        types.contains(ValueType.OBJECT) && !shape.has("type") && shape.has("properties");
    ValueType type =
        isObject ? ValueType.OBJECT : pick(List.copyOf(types), it -> it != ValueType.NULL);
    return switch (type) {
      case NULL -> null;
      case BOOLEAN -> random.nextBoolean();
      case INTEGER, FRACTION -> number(shape, type);
      case TEXT -> text(shape);
      case BINARY -> bytes(shape);
      case ARRAY -> array(shape, depth);
      case OBJECT -> object(shape, depth);
    };
  }

  /** Returns the value that a schema's annotations suggest; null if they suggest none. */
  private static @Nullable Object suggestion(Shape shape) {
    for (Map<String, Object> part : shape.parts()) {
      List<?> examples = Untyped.list(part.get("examples"));
      Object given = examples.isEmpty() ? part.get("default") : examples.getFirst();
      Object value = given == null ? FORMATS.get(String.valueOf(part.get("format"))) : given;
      if (value != null) {
        return value;
      }
    }
    return null;
  }

  private <T> T pick(List<T> choices, Predicate<T> isUsual) {
    List<T> usual = isTypical ? choices.stream().filter(isUsual).toList() : choices;
    return pick(usual.isEmpty() ? choices : usual);
  }

  private <T extends @Nullable Object> T pick(List<T> choices) {
    if (choices.isEmpty()) {
      throw new DeadEnd();
    }
    return choices.get(random.nextInt(choices.size()));
  }

  private Object number(Shape shape, ValueType type) {
    BigDecimal step = type == ValueType.INTEGER ? BigDecimal.ONE : new BigDecimal("0.25");
    step = shape.divisors().stream().reduce(SampleValues::commonMultiple).orElse(step);
    Long low = firstMultiple(shape.bound(type, 1), step);
    Long high = firstMultiple(shape.bound(type, -1), step);
    long min = low != null ? low : Math.min(-20, high == null ? 0 : -high - 20);
    long max = high != null ? -high : Math.max(20, min + 20);
    if (min > max) {
      throw new DeadEnd();
    }
    long factor =
        isTypical
            ? Math.clamp(1, min, max)
            : pick(List.of(min, max, random.nextLong(min, max + 1)));
    BigDecimal number = step.multiply(BigDecimal.valueOf(factor)).stripTrailingZeros();
    if (number.scale() > 0 && type == ValueType.INTEGER) {
      throw new DeadEnd();
    }
    return number.scale() > 0 ? (Object) number.doubleValue() : (Object) number.longValue();
  }

  private static BigDecimal commonMultiple(BigDecimal a, BigDecimal b) {
    int scale = Math.max(a.scale(), b.scale());
    BigInteger left = a.setScale(scale, RoundingMode.UNNECESSARY).unscaledValue();
    BigInteger right = b.setScale(scale, RoundingMode.UNNECESSARY).unscaledValue();
    return new BigDecimal(left.divide(left.gcd(right)).multiply(right), scale);
  }

  private static @Nullable Long firstMultiple(@Nullable Bound bound, BigDecimal step) {
    if (bound == null) {
      return null;
    }
    BigDecimal factor =
        bound.isExclusive()
            ? bound.value().divide(step, 0, RoundingMode.FLOOR).add(BigDecimal.ONE)
            : bound.value().divide(step, 0, RoundingMode.CEILING);
    return (long) Math.clamp(factor.doubleValue(), -1e15, 1e15);
  }

  private int size(Shape shape, String suffix, int optional) {
    long min = shape.atLeast("min" + suffix);
    long max = Math.min(shape.atMost("max" + suffix), min + optional);
    if (min > max || min > SIZE_MAX) {
      throw new DeadEnd();
    }
    effort.spend((int) max);
    return isTypical ? (int) max : random.nextInt((int) min, (int) max + 1);
  }

  private Object text(Shape shape) {
    for (Map<String, Object> part : shape.parts()) {
      List<?> examples = Untyped.list(part.get("examples"));
      if (shape.has("pattern") && !examples.isEmpty() && pick(examples) instanceof String text) {
        return text;
      }
    }
    if (isTypical
        && shape.atLeast("minLength") <= TEXT.length()
        && shape.atMost("maxLength") >= TEXT.length()) {
      return TEXT;
    }
    StringBuilder text = new StringBuilder();
    for (int left = size(shape, "Length", 8); left > 0; left--) {
      text.appendCodePoint(CHARACTERS[random.nextInt(CHARACTERS.length)]);
    }
    return text.toString();
  }

  private byte[] bytes(Shape shape) {
    byte[] bytes = new byte[size(shape, "Length", 8)];
    random.nextBytes(bytes);
    return bytes;
  }

  private List<@Nullable Object> array(Shape shape, int depth) {
    List<@Nullable Object> items = new ArrayList<>();
    int optional = isTypical ? 1 : 3;
    int size = size(shape, "Items", depth < OPTIONAL_DEPTH ? optional : 0);
    while (items.size() < size) {
      items.add(value(shape.item(items.size()), depth + 1));
    }
    if (shape.has("uniqueItems", true)
        && items.stream().map(Json::write).distinct().count() < size) {
      throw new DeadEnd();
    }
    return items;
  }

  private Map<String, @Nullable Object> object(Shape shape, int depth) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    Set<String> required = shape.required();
    Set<String> names = shape.declared();
    if (shape.hasOtherFields()) {
      names.add(pick(List.of("a", "b", "c")));
    }
    for (String name : names) {
      if (required.contains(name)
          || (depth < OPTIONAL_DEPTH && (isTypical || random.nextBoolean()))) {
        object.put(name, value(shape.field(name), depth + 1));
      }
    }
    if (object.size() < shape.atLeast("minProperties")
        || object.size() > shape.atMost("maxProperties")) {
      throw new DeadEnd();
    }
    return object;
  }
}
