package io.starling.settings.binding;

import io.starling.settings.binding.Value.Entry;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines and columns of what a node finds wrong with a realm, of whose lists nobody has all. */
final class ProblemPlaces {
  /** What {@code DocumentProblem} writes, behind the position of the document. */
  private static final Pattern PROBLEM = Pattern.compile("(?:\\[0]\\.?)?([^ :]+): (.*)");

  private final String problems;
  private final Set<List<String>> wanted = new HashSet<>();
  private final Map<String, Map<String, Entry>> items = new LinkedHashMap<>();

  /** Begins with the problems, a line for each. */
  ProblemPlaces(String problems) {
    this.problems = problems;
    problems
        .lines()
        .map(PROBLEM::matcher)
        .filter(Matcher::matches)
        .forEach(problem -> want(problem.group(1)));
  }

  private void want(String path) {
    try {
      List<String> segments = KeyPath.parse(path).segments();
      if (segments.size() > 1) {
        wanted.add(segments.subList(0, 2));
      }
    } catch (IllegalArgumentException _) {
      // It names no place.
    }
  }

  /** Returns whether a problem is in an item of a list. */
  boolean asksFor(String list, KeyPath item) {
    return wanted.contains(List.of(list, item.segments().getLast()));
  }

  /** Adds such an item. */
  void add(String list, KeyPath item, Value value) {
    items
        .computeIfAbsent(list, _ -> new LinkedHashMap<>())
        .put(item.segments().getLast(), new Entry(value.origin(), value));
  }

  /** Returns the problems with their places in front, where {@code realm} has everything else. */
  String in(Value.Mapping realm) {
    Map<String, Entry> entries = new LinkedHashMap<>(realm.entries());
    items.forEach(
        (list, some) ->
            entries.computeIfPresent(
                list,
                (_, entry) ->
                    new Entry(entry.keyOrigin(), new Value.Mapping(some, entry.value().origin()))));
    Value.Mapping whole = new Value.Mapping(entries, realm.origin());
    return String.join("\n", problems.lines().map(line -> placed(line, whole)).toList());
  }

  private static String placed(String problem, Value.Mapping realm) {
    Matcher matcher = PROBLEM.matcher(problem);
    if (!matcher.matches()) {
      return problem;
    }
    try {
      String path = matcher.group(1);
      return realm.nearest(KeyPath.parse(path)).describe() + ": " + path + ": " + matcher.group(2);
    } catch (IllegalArgumentException noPath) {
      return problem;
    }
  }
}
