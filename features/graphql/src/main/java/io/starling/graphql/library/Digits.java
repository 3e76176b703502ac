package io.starling.graphql.library;

/**
 * Counts the digits of numeric literals. graphql-java's lexer needs microseconds for each, and
 * checks its own limit only at the end of a literal.
 */
final class Digits {

  static final int MAX = 20_000;

  private Digits() {}

  static int in(String source) {
    int digits = 0;
    boolean isInName = false;
    for (int i = 0; i < source.length(); i++) {
      char c = source.charAt(i);
      if (c >= '0' && c <= '9') {
        digits += isInName ? 0 : 1;
        continue;
      }
      boolean isExponent = (c == 'e' || c == 'E') && !isInName;
      isInName = (c == '_' || Character.isLetter(c)) && !isExponent;
      if (source.startsWith("\"\"\"", i)) {
        i = endOfBlock(source, i + 3);
      } else if (c == '"' || c == '#') {
        i = endOfLine(source, i + 1, c == '"');
      }
    }
    return digits;
  }

  /** Returns the index of a block string's last quote. */
  private static int endOfBlock(String source, int start) {
    int i = start;
    while (i < source.length() && !source.startsWith("\"\"\"", i)) {
      i += source.startsWith("\\\"\"\"", i) ? 4 : 1;
    }
    return i + 2;
  }

  /** Returns the index at which a string or a comment ends. */
  private static int endOfLine(String source, int start, boolean isString) {
    for (int i = start; i < source.length(); i++) {
      char c = source.charAt(i);
      if (c == '\n' || c == '\r' || (isString && c == '"')) {
        return i;
      }
      i += isString && c == '\\' ? 1 : 0;
    }
    return source.length();
  }
}
