package io.starling.settings.binding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * YAML in which invalid values that fill the rest of their line have been quoted, so that they are
 * read literally. Examples are {@code bind: [::1]:18080} and a password that begins with a bracket.
 *
 * @param text the repaired text, with the same line numbers
 * @param faults the syntax error of each quoted value, by its line from 0
 * @param failure the remaining error; null if the text now parses
 */
record RepairedYaml(
    String text, Map<Integer, YamlException> faults, @Nullable YamlException failure) {

  /** Longer texts are written by programs, which know how to quote. */
  private static final int LENGTH_MAX = 1 << 20;

  private static final int FAULTS_MAX = 100;

  /** Matches a key, its value and an optional comment. */
  private static final Pattern LINE =
      Pattern.compile(
          "(\\s*+(?:- ++)*+(?:\"[^\"]*+\"|'[^']*+'|[^\\s\"'\\[{#&*!|>%@`-][^:#]*+): ++)"
              + "(\\S.*?)((?:\\s++#.*)?+\\s*+)");

  private static final Pattern UNCLOSED = Pattern.compile("\"[^\"]*+|'[^']*+");

  /** Matches a value with characters that are special in YAML. */
  private static final Pattern ODD = Pattern.compile("[\\[{\"'*&!%@`|>].*|[-?] .*|.*:(?: .*)?");

  /** A line with a key and a value; together they are the whole line. */
  private record Line(String before, String value, String behind) {

    /** Splits a line; null if it has no key and value. */
    static @Nullable Line of(List<String> lines, int line) {
      Matcher parts = LINE.matcher(line >= 0 && line < lines.size() ? lines.get(line) : "");
      return parts.matches() ? new Line(parts.group(1), parts.group(2), parts.group(3)) : null;
    }

    String quoted() {
      return before + "'" + value.replace("'", "''") + "'" + behind;
    }
  }

  /**
   * Repairs invalid YAML.
   *
   * @param first its syntax error
   */
  static RepairedYaml of(String text, YamlException first) {
    TreeMap<Integer, YamlException> faults = new TreeMap<>();
    String present = text;
    YamlException failure = first;
    while (failure != null && text.length() <= LENGTH_MAX && faults.size() < FAULTS_MAX) {
      RepairedYaml next = next(present, failure);
      if (next == null || faults.keySet().containsAll(next.faults.keySet())) {
        break;
      }
      present = next.text;
      faults.putAll(next.faults);
      failure = next.failure;
    }
    Map.Entry<Integer, YamlException> last = faults.lastEntry();
    if (failure != null && last != null && failure.suspects.contains(last.getKey() + 1)) {
      faults.pollLastEntry(); // That line began a multi-line value.
      failure = last.getValue();
    }
    return new RepairedYaml(present, faults, failure);
  }

  /** Quotes one value, if that helps. */
  private static @Nullable RepairedYaml next(String text, YamlException failure) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    List<Integer> suspects = new ArrayList<>(failure.suspects);
    if (!suspects.isEmpty()) {
      suspects.add(unclosed(lines, Collections.max(suspects)));
    }
    for (int line : suspects) {
      Line written = Line.of(lines, line);
      if (written != null && ODD.matcher(written.value).matches()) {
        lines.set(line, written.quoted());
        String mended = String.join("\n", lines);
        YamlException next = failureOf(mended);
        if (next == null
            || (next.suspects.stream().anyMatch(other -> other > line)
                && !(next.suspects.equals(failure.suspects)
                    && next.column() == failure.column()))) {
          return new RepairedYaml(mended, Map.of(line, failure), next);
        }
        lines.set(line, written.before + written.value + written.behind);
      }
    }
    return null;
  }

  /** Returns the last line before {@code before} that has an unclosed quote; -1 for none. */
  private static int unclosed(List<String> lines, int before) {
    for (int line = Math.min(before, lines.size()) - 1; line >= 0; line--) {
      Line written = Line.of(lines, line);
      if (written != null && UNCLOSED.matcher(written.value).matches()) {
        return line;
      }
    }
    return -1;
  }

  private static @Nullable YamlException failureOf(String text) {
    try {
      YamlReader.of("", TextKeys.NONE, new Problems(false)).documents(text, Map.of());
      return null;
    } catch (YamlException failure) {
      return failure;
    }
  }
}
