package io.starling.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains the errors of the JSON and YAML parsers, whose own messages are for programmers. */
public final class SyntaxError {

  /** Patterns for the start of a parser's message, and their replacements. The first match wins. */
  private static final String[][] EXPLANATIONS = {
    {"expected ',' or '.'", "$0"},
    {"Duplicate field ('.{0,100}')", "duplicate key $1"},
    {"Unexpected end-of-input|found unexpected end", "a quote, bracket or brace is not closed"},
    {"Unexpected close marker ('.')", "unexpected $1"},
    {
      "Unexpected character \\(('[]}])'.*(a value|field name)",
      "a key or value is missing before $1'"
    },
    {"Unexpected character.*expecting (?:a )?(comma|colon)", "expected a $1"},
    {"Unexpected character \\('[#/]'", "this kind of comment is not allowed here"},
    {".*numeric value|Non-standard token", "invalid number"},
    {"Unexpected character|Unrecognized token", "keys and strings need double quotes"},
    {".*escape[ d]", "write a backslash as \\\\\\\\, a tab as \\\\t and a line break as \\\\n"},
    {"Document nesting", "it is nested too deeply"},
    {".*exceeds the", "it is too long, or has a value that is too long"},
    {"found character '\\\\t", "indent with spaces, not with tabs"},
    {"found character|unexpected character", "this value needs quotes"},
    {"mapping values are not", "unexpected ':'; check the indentation, or quote the value"},
    {"could not find expected ':'", "a key needs a colon and a space after it"},
    {"expected the node content", "a value is missing"},
    {"Illegal character", "control characters are not allowed"},
  };

  /** How Jackson quotes a character or a word. */
  private static final Pattern QUOTED = Pattern.compile("'(\\S+)'");

  private SyntaxError() {}

  /** Translates a parser's message for the document's author. */
  public static String explain(String parserMessage) {
    Matcher quoted = QUOTED.matcher(parserMessage);
    String odd = quoted.find() ? OddCharacter.hint(quoted.group(1)) : "";
    for (String[] explanation : EXPLANATIONS) {
      Matcher start = Pattern.compile(explanation[0]).matcher(parserMessage);
      if (start.lookingAt()) {
        return start.group().replaceFirst(explanation[0], explanation[1]) + odd;
      }
    }
    return "unexpected text; check the indentation and the quotes" + odd;
  }
}
