package io.starling.distribution.released;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What users may rely on, as text that people can read and {@code diff} can compare: names at the
 * beginning of a line, and below each, indented, what holds for it. What begins with {@code !} is
 * asked of the user: an argument that must be given, a method that must be implemented.
 *
 * <pre>
 * starling backup restore
 *   ! argument 1
 *   --realm VALUE
 * </pre>
 */
public final class Promises {
  private static final String INDENT = "  ";
  private static final String ASKED = "! ";

  private final Map<String, Set<String>> lines = new TreeMap<>();

  /** Makes what promises nothing yet. */
  public Promises() {}

  /** Reads the text. */
  static Promises parse(String text) {
    Promises promises = new Promises();
    String name = "";
    for (String line : text.lines().toList()) {
      if (line.startsWith(INDENT)) {
        promises.add(name, line.strip());
      } else {
        name = line;
        promises.add(name);
      }
    }
    return promises;
  }

  /** Adds a name. */
  public void add(String name) {
    lines.computeIfAbsent(name, _ -> new TreeSet<>());
  }

  /** Adds a name with something that holds for it. */
  public void add(String name, String line) {
    add(name);
    lines.get(name).add(line);
  }

  /** Adds a name with something that is asked of its users. */
  public void ask(String name, String line) {
    add(name, ASKED + line);
  }

  /** Removes some names, with all that holds for them. */
  void removeIf(Predicate<String> names) {
    lines.keySet().removeIf(names);
  }

  /** All names. */
  Set<String> names() {
    return Collections.unmodifiableSet(lines.keySet());
  }

  /** The text. */
  String text() {
    StringBuilder text = new StringBuilder();
    lines.forEach(
        (name, below) -> {
          text.append(name).append('\n');
          below.forEach(line -> text.append(INDENT).append(line).append('\n'));
        });
    return text.toString();
  }

  /**
   * What of this does not hold any more: what is gone, and what is asked of users of a name that
   * was not asked before. A name may have more than it had, and there may be new ones.
   */
  List<String> brokenBy(Promises now) {
    List<String> broken = new ArrayList<>();
    lines.forEach(
        (name, before) -> {
          Set<String> after = now.lines.get(name);
          if (after == null) {
            broken.add("gone: " + name);
            return;
          }
          before.stream()
              .filter(line -> !after.contains(line) && !isNoLongerAsked(line, after))
              .forEach(line -> broken.add(name + ": gone: " + line));
          after.stream()
              .filter(line -> line.startsWith(ASKED) && !before.contains(line))
              .forEach(line -> broken.add(name + ": newly asked: " + line));
        });
    return broken;
  }

  private static boolean isNoLongerAsked(String line, Set<String> after) {
    if (!line.startsWith(ASKED)) {
      return false;
    }
    String optional = line.substring(ASKED.length());
    return after.stream()
        .anyMatch(it -> it.equals(optional) || it.startsWith(optional + ", default "));
  }
}
