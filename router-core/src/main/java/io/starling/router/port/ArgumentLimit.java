package io.starling.router.port;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The maximum size of a string or list that a built-in procedure takes. Such a value may be copied
 * or compared once for each session, so the limit for a whole message is not enough.
 *
 * @param characters of a string, also of one in a list
 * @param items of a list
 */
public record ArgumentLimit(int characters, int items) {

  /** Admits the longest URI that can be configured. */
  public static final ArgumentLimit DEFAULT = ofCharacters(65_535);

  /** For a payload or a document, which has limits of its own. */
  public static final ArgumentLimit NONE = new ArgumentLimit(Integer.MAX_VALUE, Integer.MAX_VALUE);

  private static final int DEFAULT_ITEMS = 10_000;

  /** Returns a limit for strings, with the default limit for lists. */
  public static ArgumentLimit ofCharacters(int characters) {
    return new ArgumentLimit(characters, DEFAULT_ITEMS);
  }

  /** Describes how a value exceeds the limit; null if it does not. */
  public @Nullable String excess(@Nullable Object value) {
    if (value instanceof List<?> list && list.size() > items) {
      return "more than " + items + " items";
    }
    boolean isTooLong =
        value instanceof List<?> list ? list.stream().anyMatch(this::isTooLong) : isTooLong(value);
    return isTooLong ? "longer than " + characters + " characters" : null;
  }

  private boolean isTooLong(@Nullable Object value) {
    return value instanceof String text && text.length() > characters;
  }
}
