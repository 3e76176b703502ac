package io.starling.connectors.openapi;

import java.util.Collection;
import java.util.Locale;

/** Makes the names of procedures and arguments. */
final class Names {

  private Names() {}

  /** Converts {@code getHTTPStatus} or {@code repos/list-forks} to lower case with underscores. */
  static String snakeCase(String name) {
    return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})", "_")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9]+", "_")
        .replaceAll("^_|_$", "");
  }

  /** Appends a number if the name is taken. */
  static String unique(String name, Collection<String> taken) {
    String free = name;
    for (int number = 2; taken.contains(free); number++) {
      free = name + "_" + number;
    }
    return free;
  }
}
