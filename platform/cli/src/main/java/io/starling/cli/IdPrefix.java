package io.starling.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An argument of a procedure that may be only the start of a generated id. {@link
 * AdminOptions.Session} replaces it with the whole id.
 *
 * @param given a string or a number
 */
record IdPrefix(GeneratedId kind, Object given) {

  /**
   * Returns the only id that starts with the prefix. Returns what was given if that names something
   * exactly, or if nothing matches, which the procedure then reports.
   *
   * @throws CommandFailure if several ids match
   */
  Object among(List<Map<?, ?>> candidates) {
    if (candidates.stream().anyMatch(row -> kind.isNamed(row, given))) {
      return given;
    }
    List<Object> ids = candidates.stream().map(kind::idOf).distinct().toList();
    if (ids.size() > 1) {
      throw new CommandFailure(
          "starling: "
              + ids.size()
              + " ids start with "
              + given
              + ", such as "
              + ids.get(0)
              + " and "
              + ids.get(1)
              + "; give more characters");
    }
    return ids.isEmpty() ? given : ids.getFirst();
  }

  /** Returns whether a listed object is a candidate for {@link #among}. */
  boolean matches(Map<?, ?> row) {
    return kind.isNamed(row, given) || kind.idOf(row).toString().startsWith(given.toString());
  }

  /**
   * Looks the id up.
   *
   * @param args the arguments of the call, starting with its realm
   */
  Object resolve(AdminOptions.Session session, List<?> args) {
    List<Map<?, ?>> candidates = new ArrayList<>();
    try {
      kind.list(
          session,
          args,
          page ->
              page.stream()
                  .map(row -> (Map<?, ?>) row)
                  .filter(this::matches)
                  .forEach(candidates::add));
    } catch (CommandFailure _) {
      return given; // A whole id or a name needs no permission to list.
    }
    return among(candidates);
  }
}
