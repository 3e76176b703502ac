package io.starling.settings;

import java.util.HexFormat;

/**
 * Escapes untrusted text for terminals and logs. Otherwise control characters would command a
 * terminal, a line break would forge a log entry, and bidirectional marks would reorder a line.
 */
public final class VisibleText {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The line and paragraph separators, and the bidirectional marks. */
  private static final String MARKS =
      "\u061C\u200E\u200F\u2028\u2029\u202A\u202B\u202C\u202D\u202E\u2066\u2067\u2068\u2069";

  private static final char FIRST_MARK = MARKS.charAt(0);

  private VisibleText() {}

  /** Returns one line, with JSON escapes for the invisible characters. */
  public static String line(String text) {
    return visible(text, false);
  }

  /** Like {@code line}, but keeps line feeds and tabs. */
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
