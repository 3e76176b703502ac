package io.starling.documents.expression;

import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Elements;
import io.starling.documents.expression.Expression.Pipe;
import io.starling.documents.expression.Expression.Step;
import io.starling.documents.expression.Expression.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Parses a document's strings.
 *
 * <pre>
 *   text      without {{, or one tag, or "..." with any number of tags
 *   tag       {{ source |> function |> function(argument, argument) }}
 *   source    $map, or a path: word.word.word
 *   argument  word, 'word', tag, $map, or [argument, argument]
 * </pre>
 *
 * <p>Spaces in a tag are ignored, except between single quotes.
 */
final class Parser {

  private static final String OPEN = "{{";
  private static final String CLOSE = "}}";
  private static final String PIPE = "|>";
  private static final String EMPTY_MAP = "$map";
  private static final int NESTING_MAX = 64;

  /** Resolves paths. */
  interface References {

    /**
     * Returns the expression that a path refers to.
     *
     * @throws ExpressionException when there is none
     */
    Expression at(List<String> names);
  }

  private final String text;
  private final References references;
  private int at;
  private int depth;

  private Parser(String text, References references) {
    this.text = text;
    this.references = references;
  }

  /**
   * Parses a string.
   *
   * @throws ExpressionException when it is malformed
   */
  static Expression parse(String text, References references) {
    if (!text.contains(OPEN)) {
      return new Constant(text);
    }
    String trimmed = text.strip();
    boolean isQuoted = trimmed.length() > 1 && trimmed.startsWith("\"") && trimmed.endsWith("\"");
    return isQuoted
        ? new Parser(trimmed.substring(1, trimmed.length() - 1), references).text()
        : new Parser(trimmed, references).single();
  }

  private Expression single() {
    if (text.startsWith(OPEN)) {
      Expression tag = tag();
      if (at == text.length()) {
        return tag;
      }
    }
    throw new ExpressionException(
        "to combine a {{tag}} with other text, put the whole string between escaped"
            + " double quotes: \"\\\"...\\\"\"");
  }

  private Expression text() {
    List<Expression> parts = new ArrayList<>();
    while (at < text.length()) {
      int open = text.indexOf(OPEN, at);
      int end = open < 0 ? text.length() : open;
      if (end > at) {
        parts.add(new Constant(text.substring(at, end)));
      }
      at = end;
      if (open >= 0) {
        parts.add(tag());
      }
    }
    return new Text(parts);
  }

  private Expression tag() {
    if (++depth > NESTING_MAX) {
      throw new ExpressionException("more than " + NESTING_MAX + " nested tags");
    }
    at += OPEN.length();
    Expression source = source();
    List<Step> steps = new ArrayList<>();
    while (take(PIPE)) {
      steps.add(step());
    }
    if (!take(CLOSE)) {
      throw unexpected("|> or }}");
    }
    depth--;
    return steps.isEmpty() ? source : new Pipe(source, steps);
  }

  private Expression source() {
    String first = word(".");
    if (first.equals(EMPTY_MAP)) {
      return new Constant(Map.of());
    }
    List<String> names = new ArrayList<>(List.of(first));
    while (take(".")) {
      names.add(word("."));
    }
    return references.at(names);
  }

  private Step step() {
    String name = word("(");
    List<Expression> arguments = take("(") ? arguments(")") : List.of();
    return new Step(Function.of(name, arguments.size()), arguments);
  }

  private List<Expression> arguments(String end) {
    List<Expression> arguments = new ArrayList<>();
    if (take(end)) {
      return arguments;
    }
    do {
      arguments.add(argument());
    } while (take(","));
    if (!take(end)) {
      throw unexpected(", or " + end);
    }
    return arguments;
  }

  private Expression argument() {
    if (take("'")) {
      int end = text.indexOf('\'', at);
      if (end < 0) {
        throw new ExpressionException("a single quote (') is not closed");
      }
      Expression quoted = new Constant(text.substring(at, end));
      at = end + 1;
      return quoted;
    }
    if (take("[")) {
      if (++depth > NESTING_MAX) {
        throw new ExpressionException("more than " + NESTING_MAX + " nested lists");
      }
      Elements list = new Elements(arguments("]"));
      depth--;
      return list;
    }
    if (isAt(OPEN)) {
      return tag();
    }
    String word = word(",)]");
    return new Constant(word.equals(EMPTY_MAP) ? Map.of() : word);
  }

  /** Reads up to one of the characters in {@code ends}, a pipe or a double brace. */
  private String word(String ends) {
    StringBuilder word = new StringBuilder();
    while (at < text.length()
        && ends.indexOf(text.charAt(at)) < 0
        && !isAt(PIPE)
        && !isAt(CLOSE)
        && !isAt(OPEN)) {
      char next = text.charAt(at++);
      if (!isSpace(next)) {
        word.append(next);
      }
    }
    if (word.isEmpty()) {
      throw unexpected("a word");
    }
    return word.toString();
  }

  /** Includes no-break spaces, which text copied from a web page can contain. */
  private static boolean isSpace(char character) {
    return Character.isWhitespace(character) || Character.isSpaceChar(character);
  }

  private boolean isAt(String wanted) {
    return text.startsWith(wanted, at);
  }

  private boolean take(String wanted) {
    while (at < text.length() && isSpace(text.charAt(at))) {
      at++;
    }
    boolean isThere = isAt(wanted);
    at += isThere ? wanted.length() : 0;
    return isThere;
  }

  private ExpressionException unexpected(String wanted) {
    String found =
        at < text.length()
            ? "'" + text.substring(at, Math.min(text.length(), at + 12)) + "'"
            : "the end";
    return new ExpressionException("expected " + wanted + ", found " + found);
  }
}
