package io.starling.documents.expression;

import java.math.BigDecimal;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts a scalar into the text that stands for it in a URL, a form, a header or a template.
 * Every feature uses these rules, so a value has one spelling wherever it leaves the node.
 */
public final class ValueText {

  /** Between these powers of ten, JavaScript writes a number without an exponent. */
  private static final int PLAIN_EXPONENT_MIN = -6;

  private static final int PLAIN_EXPONENT_MAX = 20;

  private ValueText() {}

  /**
   * Returns a string unchanged, bytes in Base64, and a number or a boolean as JavaScript writes it.
   * A whole float therefore looks like an integer, which it was before a JavaScript client sent it.
   *
   * @throws ExpressionException for null, a list, an object, NaN and infinity
   */
  public static String of(@Nullable Object value) {
    return switch (value) {
      case String text -> text;
      case Double real -> decimal(real);
      case Float real -> decimal(real);
      case Number integer -> integer.toString();
      case Boolean flag -> flag.toString();
      case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
      case null -> throw notScalar("null");
      case Map<?, ?> _ -> throw notScalar("an object");
      default -> throw notScalar("a list");
    };
  }

  /**
   * Like {@link #of}, for a value that is written in a document. A literal such as the version
   * {@code 2.0} keeps its fraction.
   */
  public static String ofLiteral(@Nullable Object value) {
    String text = of(value);
    return value instanceof Double && value.toString().equals(text + ".0") ? text + ".0" : text;
  }

  private static String decimal(Number number) {
    if (!Double.isFinite(number.doubleValue())) {
      throw new ExpressionException("expected a finite number, found " + number);
    }
    String text = number.toString();
    if (!text.contains("E") && !text.endsWith(".0")) {
      return text;
    }
    BigDecimal shortest = new BigDecimal(text).stripTrailingZeros();
    int exponent = shortest.precision() - shortest.scale() - 1;
    return exponent >= PLAIN_EXPONENT_MIN && exponent <= PLAIN_EXPONENT_MAX
        ? shortest.toPlainString()
        : shortest.toString().replace('E', 'e');
  }

  private static ExpressionException notScalar(String found) {
    return new ExpressionException("expected a string, a number or a boolean, found " + found);
  }
}
