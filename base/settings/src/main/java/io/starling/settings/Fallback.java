package io.starling.settings;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the defaults that {@link Key#fallback} states: single values, and lists and maps of them in
 * brackets, which is as much of YAML as defaults need.
 */
final class Fallback {
  private static final Pattern WORD =
      Pattern.compile("\"([^\"]*)\"|[^\\[\\]{},\" ][^\\[\\]{},\"]*");
  private static final Pattern SEPARATOR = Pattern.compile(": ");

  private Fallback() {}

  /**
   * Returns the value that {@code text} stands for.
   *
   * @throws IllegalArgumentException when it is none of {@code type}
   */
  static Object parse(Type type, String text) {
    if (!(type instanceof ParameterizedType generic)) {
      List<String> words = words(text);
      return value(type, words.isEmpty() ? text : words.getFirst());
    }
    Type[] parameters = generic.getActualTypeArguments();
    if (parameters.length == 1) {
      return words(text).stream().map(word -> value(parameters[0], word)).toList();
    }
    Map<String, Object> map = new LinkedHashMap<>();
    for (String word : words(text)) {
      String[] entry = SEPARATOR.split(word, 2);
      map.put(entry[0], value(parameters[1], entry[1]));
    }
    return Collections.unmodifiableMap(map);
  }

  private static Object value(Type type, String word) {
    return TextForm.of((Class<?>) type).parse().apply(word);
  }

  private static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    Matcher matcher = WORD.matcher(text);
    while (matcher.find()) {
      words.add(matcher.group(1) == null ? matcher.group() : matcher.group(1));
    }
    return words;
  }
}
