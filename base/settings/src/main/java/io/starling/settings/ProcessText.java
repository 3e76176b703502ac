package io.starling.settings;

import java.util.Optional;

/**
 * Checks arguments and environment variables. The JVM silently replaces the bytes that it cannot
 * decode with U+FFFD, which would turn different passwords into the same one.
 */
public final class ProcessText {
  private ProcessText() {}

  /** Returns why a value is unusable, or nothing if it is intact. */
  public static Optional<String> problem(String value) {
    return value.indexOf('\ufffd') < 0
        ? Optional.empty()
        : Optional.of(
            "it is not valid UTF-8, or contains U+FFFD; pass UTF-8, and set LC_ALL to an installed"
                + " UTF-8 locale, such as C.UTF-8");
  }
}
