package io.starling.kit.rule;

import io.starling.security.authentication.LoginSecret;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prevents loops. A message or event that crosses between a realm and a broker gets the realm's
 * mark, and does not cross there again. Marks travel in a header, and in the option {@code x_via}.
 */
public record RealmMark(String text) {

  public static final String OPTION = "x_via";

  private static final int HASH_BYTES = 6;
  private static final int MARKS_MAX = 8;

  /**
   * What a mark stands for.
   *
   * @param protocol starts the mark, such as {@code amqp}
   * @param name is hashed, so that the mark does not disclose it
   */
  public record Scope(String protocol, String name) {}

  /** Returns a mark that is the same on all nodes of a cluster, and differs between clusters. */
  static RealmMark of(LoginSecret loginSecret, Scope scope) {
    byte[] hash = loginSecret.hmac(scope.name());
    return new RealmMark(scope.protocol() + ":" + HexFormat.of().formatHex(hash, 0, HASH_BYTES));
  }

  /** Returns whether the value of {@link #OPTION} has this mark. */
  public boolean isIn(@Nullable Object route) {
    return route instanceof List<?> marks && marks.contains(text);
  }

  /** Returns the first marks of this protocol in a route, followed by this one. */
  public List<Object> after(@Nullable Object route) {
    if (!(route instanceof List<?> elements)) {
      return List.of(text);
    }
    String prefix = text.substring(0, text.length() - 2 * HASH_BYTES);
    List<Object> marks = new ArrayList<>();
    for (Object element : elements) {
      boolean isMark =
          element instanceof String it && it.length() == text.length() && it.startsWith(prefix);
      if (isMark && marks.size() < MARKS_MAX) {
        marks.add(element);
      }
    }
    marks.add(text);
    return marks;
  }
}
