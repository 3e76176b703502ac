package io.starling.kit.schema;

import io.starling.kit.schema.CompiledSchema.Assertion;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compiles the keywords that limit numbers, strings and sizes. */
final class Assertions {

  private static final Set<ValueType> NUMBERS =
      EnumSet.of(ValueType.INTEGER, ValueType.FRACTION, ValueType.NOT_FINITE);
  private static final Set<ValueType> STRINGS = EnumSet.of(ValueType.TEXT, ValueType.BINARY);
  private static final Set<ValueType> TEXT = EnumSet.of(ValueType.TEXT);
  private static final Set<ValueType> ARRAYS = EnumSet.of(ValueType.ARRAY);
  private static final Set<ValueType> OBJECTS = EnumSet.of(ValueType.OBJECT);

  /** From here on, different integers can be the same double. */
  private static final double EXACT_MAX = 0x1p53;

  static final Assertion NO_TEXT = new Assertion("contentEncoding", TEXT, (_, _) -> false);

  private Assertions() {}

  /** Returns null for any other keyword. */
  static @Nullable Assertion of(String keyword, @Nullable Object argument) {
    return switch (argument) {
      case Number limit -> ofLimit(keyword, limit);
      case String text when keyword.equals("pattern") -> {
        LinearPattern pattern = LinearPattern.orFailing(text);
        yield new Assertion(keyword, TEXT, (value, _) -> pattern.isIn(value.toString()));
      }

      case Boolean isSet when isSet && keyword.equals("uniqueItems") ->
          new Assertion(keyword, ARRAYS, (items, budget) -> areUnique((List<?>) items, budget));
      case null, default -> null;
    };
  }

  private static @Nullable Assertion ofLimit(String keyword, Number limit) {
    return switch (keyword) {
      case "minimum" -> bound(keyword, limit, 1, true);
      case "exclusiveMinimum" -> bound(keyword, limit, 1, false);
      case "maximum" -> bound(keyword, limit, -1, true);
      case "exclusiveMaximum" -> bound(keyword, limit, -1, false);
      case "multipleOf" ->
          limit.doubleValue() == 0
              ? null
              : new Assertion(
                  keyword, NUMBERS, (value, budget) -> isMultiple((Number) value, limit, budget));
      case "minLength", "maxLength" -> size(keyword, STRINGS, limit.doubleValue());
      case "minItems", "maxItems" -> size(keyword, ARRAYS, limit.doubleValue());
      case "minProperties", "maxProperties" -> size(keyword, OBJECTS, limit.doubleValue());
      default -> null;
    };
  }

  private static Assertion bound(String keyword, Number limit, int side, boolean isInclusive) {
    double rounded = limit.doubleValue();
    return new Assertion(
        keyword,
        NUMBERS,
        (value, budget) -> {
          if (ValueType.of(value) == ValueType.NOT_FINITE) {
            return false;
          }
          Number number = (Number) value;
          double order =
              number.doubleValue() == rounded && Math.abs(rounded) >= EXACT_MAX
                  ? Canonical.decimal(number, budget).compareTo(Canonical.decimal(limit, budget))
                  : number.doubleValue() - rounded;
          return order == 0 ? isInclusive : order * side > 0;
        });
  }

  private static boolean isMultiple(Number value, Number divisor, CheckBudget budget) {
    if (value instanceof Long integer && divisor instanceof Long whole) {
      return integer % whole == 0;
    }
    if (ValueType.of(value) == ValueType.NOT_FINITE) {
      return false;
    }
    if (value instanceof Double real && divisor.doubleValue() % 1 != 0) {
      // Pydantic and Zod forgive a rounding error, as in 0.1 + 0.2.
      double quotient = Math.abs(real / divisor.doubleValue());
      if (quotient > 0.5
          && quotient < 1e9
          && Math.abs(quotient - Math.rint(quotient)) <= 4 * Math.ulp(quotient)) {
        return true;
      }
    }
    BigDecimal dividend = Canonical.decimal(value, budget);
    BigDecimal unit = Canonical.decimal(divisor, budget);
    int scale = Math.max(dividend.scale(), unit.scale());
    budget.spend(Math.abs(dividend.scale() - unit.scale()));
    return dividend
            .setScale(scale)
            .unscaledValue()
            .remainder(unit.setScale(scale).unscaledValue())
            .signum()
        == 0;
  }

  private static Assertion size(String keyword, Set<ValueType> types, double limit) {
    int side = keyword.startsWith("min") ? 1 : -1;
    return new Assertion(
        keyword, types, (value, budget) -> (sizeOf(value, budget) - limit) * side >= 0);
  }

  private static int sizeOf(Object value, CheckBudget budget) {
    return switch (value) {
      case byte[] bytes -> bytes.length;
      case List<?> items -> items.size();
      case Map<?, ?> fields -> fields.size();
      default -> {
        String text = value.toString();
        budget.spend(text.length() / 4);
        yield text.codePointCount(0, text.length());
      }
    };
  }

  private static boolean areUnique(List<?> items, CheckBudget budget) {
    Set<String> seen = new HashSet<>();
    for (Object item : items) {
      String text = Canonical.of(item, budget);
      if (!seen.add(text)) {
        break;
      }
      budget.take(Canonical.ENTRY_SIZE + text.length());
    }
    seen.forEach(text -> budget.release(Canonical.ENTRY_SIZE + text.length()));
    return seen.size() == items.size();
  }
}
