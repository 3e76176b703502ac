package io.starling.settings;

import java.util.HexFormat;

/**
 * Text that clients or users have chosen, for terminals and logs: a terminal would obey the control
 * characters in it, a line end in a log would begin a line that nobody has logged, and marks for
 * the direction of writing would show the characters of a line in another order.
 */
public final class VisibleText {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The separators of lines and paragraphs, and all that changes the direction of writing. */
  private static final String MARKS =
      "\u061C\u200E\u200F\u2028\u2029\u202A\u202B\u202C\u202D\u202E\u2066\u2067\u2068\u2069";

  private static final char FIRST_MARK = MARKS.charAt(0);

  private VisibleText() {}

  /** Returns one line: what cannot be seen in it is shown as JSON writes it. */
  public static String line(String text) {
    return visible(text, false);
  }

  /** Returns the same for a text that may have several lines, and tabs in them. */
  public static String lines(String text) {
    return visible(text, true);
  }

  private static String visible(String text, boolean hasLines) {
    if (text.chars().noneMatch(character -> isHidden(character, hasLines))) {
      return text;
    }
    StringBuilder visible = new StringBuilder(text.length() + 16);
    text.chars()
        .forEach(
            character -> {
              if (isHidden(character, hasLines)) {
                visible.append(escaped(character));
              } else {
                visible.append((char) character);
              }
            });
    return visible.toString();
  }

  private static boolean isHidden(int character, boolean hasLines) {
    return character < FIRST_MARK
        ? Character.isISOControl(character)
            && !(hasLines && (character == '\n' || character == '\t'))
        : MARKS.indexOf(character) >= 0;
  }

  private static String escaped(int character) {
    return switch (character) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> "\\u" + HEX.toHexDigits((char) character);
    };
  }
}
