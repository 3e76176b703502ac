package io.starling.connectors.webhook;

import io.starling.wamp.message.Untyped;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The administrative procedures of a node, as one administrator calls them. */
public interface Procedures {

  /** Calls a procedure, and returns its result. Its errors and warnings use {@link Wording}. */
  @Nullable Object call(String procedure, List<?> args, Map<String, ?> kwargs);

  /** Returns the exception with which an edit is refused. */
  RuntimeException refusal(String message);

  /** Reports a part that was left behind by a refused edit. */
  void warn(String warning);

  /** Returns the objects that a procedure lists for a realm. */
  default List<Map<String, Object>> rows(String procedure, String realm) {
    return Untyped.list(call(procedure, List.of(realm), Map.of())).stream()
        .map(Procedures::row)
        .toList();
  }

  /** Returns a mutable copy of an object; empty for any other value. */
  static Map<String, Object> row(@Nullable Object value) {
    Map<String, Object> row = new LinkedHashMap<>();
    Untyped.object(value).forEach((key, member) -> row.put(String.valueOf(key), member));
    return row;
  }
}
