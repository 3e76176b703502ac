package io.starling.settings.binding;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ParserException;
import org.snakeyaml.engine.v2.exceptions.ScannerException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * A text that is YAML but for values that have the rest of their line for themselves, such as
 * {@code bind: [::1]:18080} or a password that begins with a bracket. They are in quotes here, so
 * that they are read word for word.
 *
 * @param text the same lines
 * @param faults why a value is no YAML, by its line from 0
 * @param failure what is wrong besides; null when all can be read
 */
record RepairedYaml(
    String text, Map<Integer, YamlEngineException> faults, @Nullable YamlEngineException failure) {

  /** Longer texts are written by programs, which know how to quote. */
  private static final int LENGTH_MAX = 1 << 20;

  private static final int FAULTS_MAX = 100;

  /** A key, and what is behind it but for a comment. */
  private static final Pattern LINE =
      Pattern.compile(
          "(\\s*+(?:- ++)*+(?:\"[^\"]*+\"|'[^']*+'|[^\\s\"'\\[{#&*!|>%@`-][^:#]*+): ++)"
              + "(\\S.*?)((?:\\s++#.*)?+\\s*+)");

  private static final Pattern UNCLOSED = Pattern.compile("\"[^\"]*+|'[^']*+");

  /** What a value begins with, or has in it, that is not what it looks like. */
  private static final Pattern ODD = Pattern.compile("[\\[{\"'*&!%@`|>].*|[-?] .*|.*:(?: .*)?");

  /** A line with a key and a value; together they are the whole line. */
  private record Line(String before, String value, String behind) {

    /** Returns a line that has a value; null when there is none. */
    static @Nullable Line of(List<String> lines, int line) {
      Matcher parts = LINE.matcher(line >= 0 && line < lines.size() ? lines.get(line) : "");
      return parts.matches() ? new Line(parts.group(1), parts.group(2), parts.group(3)) : null;
    }

    String quoted() {
      return before + "'" + value.replace("'", "''") + "'" + behind;
    }
  }

  /**
   * Mends a text.
   *
   * @param first why it cannot be read
   */
  static RepairedYaml of(String text, YamlEngineException first) {
    TreeMap<Integer, YamlEngineException> faults = new TreeMap<>();
    String present = text;
    YamlEngineException failure = first;
    while (failure != null && text.length() <= LENGTH_MAX && faults.size() < FAULTS_MAX) {
      RepairedYaml next = next(present, failure);
      if (next == null) {
        break;
      }
      present = next.text;
      faults.putAll(next.faults);
      failure = next.failure;
    }
    Map.Entry<Integer, YamlEngineException> last = faults.lastEntry();
    if (failure != null && last != null && suspects(failure).contains(last.getKey() + 1)) {
      faults.pollLastEntry(); // It was the beginning of something longer.
      failure = last.getValue();
    }
    return new RepairedYaml(present, faults, failure);
  }

  /** Quotes one value, if that helps. */
  private static @Nullable RepairedYaml next(String text, YamlEngineException failure) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    List<Integer> suspects = new ArrayList<>(suspects(failure));
    if (!suspects.isEmpty()) {
      suspects.add(unclosed(lines, Collections.max(suspects)));
    }
    for (int line : suspects) {
      Line written = Line.of(lines, line);
      if (written != null && ODD.matcher(written.value).matches()) {
        lines.set(line, written.quoted());
        String mended = String.join("\n", lines);
        YamlEngineException next = failureOf(mended);
        if (next == null || suspects(next).stream().anyMatch(other -> other > line)) {
          return new RepairedYaml(mended, Map.of(line, failure), next);
        }
        lines.set(line, written.before + written.value + written.behind);
      }
    }
    return null;
  }

  /** Returns the last line before another one that opens a quote alone; -1 for none. */
  private static int unclosed(List<String> lines, int before) {
    for (int line = Math.min(before, lines.size()) - 1; line >= 0; line--) {
      Line written = Line.of(lines, line);
      if (written != null && UNCLOSED.matcher(written.value).matches()) {
        return line;
      }
    }
    return -1;
  }

  /**
   * Returns the lines where the mistake may be: where it is seen, and where what it is in begins.
   */
  private static List<Integer> suspects(YamlEngineException failure) {
    return switch (failure) {
      case ParserException parsing -> lines(parsing);
      case ScannerException scanning -> lines(scanning);
      case ComposerException composing when composing.getProblem().contains("undefined alias") ->
          lines(composing);
      default -> List.of(); // A limit, or characters that no text has.
    };
  }

  private static List<Integer> lines(MarkedYamlEngineException failure) {
    return Stream.of(failure.getProblemMark(), failure.getContextMark())
        .flatMap(Optional::stream)
        .map(Mark::getLine)
        .distinct()
        .toList();
  }

  private static @Nullable YamlEngineException failureOf(String text) {
    try {
      BoundedYaml.compose(YamlReader.settings().build(), new StringReader(text))
          .forEachRemaining(document -> {});
      return null;
    } catch (YamlEngineException failure) {
      return failure;
    }
  }
}
