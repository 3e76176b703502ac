package io.starling.kit.schema;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a value as a string, so that values that JSON Schema considers equal have equal strings.
 * Unlike lists and maps, strings stay fast in a hash set when their hashes collide.
 */
final class Canonical {

  /** Estimated overhead of a string in a collection, in bytes. */
  static final int ENTRY_SIZE = 64;

  private static final int DECIMAL_WORK = 64;

  private Canonical() {}

  static String of(@Nullable Object value, CheckBudget budget) {
    String text =
        switch (value) {
          case String string -> string.length() + ":" + string;
          case Long integer -> integer.toString();
          case Number number when ValueType.of(number) != ValueType.NOT_FINITE ->
              ofNumber(number, budget);
          case byte[] bytes -> "#" + Base64.getEncoder().encodeToString(bytes);
          case List<?> items -> ofItems(items, budget);
          case Map<?, ?> fields -> ofFields(fields, budget);
          case null, default -> String.valueOf(value);
        };
    budget.spend(Evaluation.STEP + text.length());
    return text;
  }

  private static String ofNumber(Number number, CheckBudget budget) {
    BigDecimal exact = decimal(number, budget).stripTrailingZeros();
    return Math.abs(exact.doubleValue()) < 1e19 && exact.scale() < 0
        ? exact.toPlainString()
        : exact.toString();
  }

  /** Returns a finite number as it was written, so that 0.3 is a multiple of 0.1. */
  static BigDecimal decimal(Number number, CheckBudget budget) {
    String digits = number.toString();
    budget.spend(DECIMAL_WORK + (long) digits.length() * digits.length() / 16);
    return new BigDecimal(digits);
  }

  private static String ofItems(List<?> items, CheckBudget budget) {
    StringBuilder text = new StringBuilder();
    for (Object item : items) {
      String part = of(item, budget);
      budget.take(2L * (part.length() + 1));
      text.append(part).append(',');
    }
    budget.release(2L * text.length());
    return "[" + text + "]";
  }

  private static String ofFields(Map<?, ?> fields, CheckBudget budget) {
    List<String> parts = new ArrayList<>();
    fields.forEach(
        (name, value) -> {
          parts.add(of(name, budget) + of(value, budget));
          budget.take(ENTRY_SIZE + parts.getLast().length());
        });
    parts.forEach(part -> budget.release(ENTRY_SIZE + part.length()));
    Collections.sort(parts);
    return "{" + String.join(",", parts) + "}";
  }
}
