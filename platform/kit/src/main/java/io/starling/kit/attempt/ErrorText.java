package io.starling.kit.attempt;

import org.jspecify.annotations.Nullable;

/** Limits the error strings of workers, which can be of any length and often quote payloads. */
public final class ErrorText {

  private static final int LENGTH_MAX = 1_000;
  private static final String ELLIPSIS = "...";

  private ErrorText() {}

  /** Returns at most 1,000 characters, without splitting a surrogate pair. */
  public static String shorten(String text) {
    return shorten(text, LENGTH_MAX);
  }

  /** Like {@link #shorten(String)}, with another limit. */
  public static String shorten(String text, int lengthMax) {
    if (text.length() <= lengthMax) {
      return text;
    }
    int end = lengthMax - ELLIPSIS.length();
    return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end)
        + ELLIPSIS;
  }

  /** Returns the error URI at the start of a string such as {@code com.error: no paper}. */
  public static String withoutMessage(String text) {
    int end = text.indexOf(": ");
    return end < 0 ? text : text.substring(0, end);
  }

  public static @Nullable String shortenOrNull(@Nullable String text) {
    return text == null ? null : shorten(text);
  }
}
