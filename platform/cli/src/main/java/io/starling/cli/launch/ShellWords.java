package io.starling.cli.launch;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits a command into words like a shell, with quotes, backslashes and comments. Expansions and
 * operators are refused, because they would mean something else here.
 */
final class ShellWords {
  private static final String ACTIVE = "$`|&;<>()";
  private static final String ACTIVE_IN_QUOTES = "$`";

  private final String text;
  private final List<String> words = new ArrayList<>();
  private @Nullable StringBuilder word;
  private int place;

  private ShellWords(String text) {
    this.text = text;
  }

  /**
   * Splits a string into words.
   *
   * @return null if the command continues on the next line, after an open quote or a final
   *     backslash
   * @throws IllegalArgumentException if it contains a shell expansion or operator
   */
  static @Nullable List<String> of(String text) {
    ShellWords split = new ShellWords(text);
    return split.readAll() ? split.words : null;
  }

  /** Returns whether the text is complete. */
  private boolean readAll() {
    while (place < text.length()) {
      char letter = text.charAt(place++);
      if (Character.isWhitespace(letter)) {
        endWord();
      } else if (letter == '#' && word == null) {
        int end = text.indexOf('\n', place);
        place = end < 0 ? text.length() : end;
      } else if (letter == '\'' || letter == '"') {
        if (!readQuoted(letter)) {
          return false;
        }
      } else if (letter == '\\') {
        if (place == text.length()) {
          return false;
        }
        if (text.charAt(place) != '\n') {
          word().append(text.charAt(place));
        }
        place++;
      } else {
        refuse(letter, letter == '~' && word == null ? "~" : ACTIVE);
        word().append(letter);
      }
    }
    endWord();
    return true;
  }

  /** Returns whether the quote is closed. */
  private boolean readQuoted(char quote) {
    StringBuilder quoted = word();
    while (place < text.length()) {
      char letter = text.charAt(place++);
      if (letter == quote) {
        return true;
      }
      if (quote == '"') {
        refuse(letter, ACTIVE_IN_QUOTES);
        if (letter == '\\' && place < text.length() && "\\\"$`".indexOf(text.charAt(place)) >= 0) {
          letter = text.charAt(place++);
        }
      }
      quoted.append(letter);
    }
    return false;
  }

  private static void refuse(char letter, String active) {
    if (active.indexOf(letter) >= 0) {
      throw new IllegalArgumentException(
          "contains the shell character "
              + letter
              + ", but scripts are not run by a shell; to use the character literally, put it in"
              + " single quotes");
    }
  }

  private StringBuilder word() {
    if (word == null) {
      word = new StringBuilder();
    }
    return word;
  }

  private void endWord() {
    if (word != null) {
      words.add(word.toString());
      word = null;
    }
  }
}
