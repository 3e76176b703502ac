package io.starling.kit.files;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A byte range of a file (RFC 9110, section 14).
 *
 * @param length may be less than requested
 */
record FileRange(long from, long length) {

  private static final Pattern SINGLE = Pattern.compile("bytes=([0-9]{0,18})-([0-9]{0,18})");

  /**
   * Parses a {@code Range} header. Anything but a single byte range is ignored.
   *
   * @return null for the whole file
   * @throws IllegalArgumentException if the range is not satisfiable
   */
  static @Nullable FileRange of(@Nullable String header, long size) {
    Matcher range = SINGLE.matcher(header == null ? "" : header.strip());
    if (!range.matches() || (range.group(1).isEmpty() && range.group(2).isEmpty())) {
      return null;
    }
    if (range.group(1).isEmpty()) {
      long last = Math.min(size, Long.parseLong(range.group(2)));
      return checked(size - last, size - 1, size);
    }
    long from = Long.parseLong(range.group(1));
    long to = range.group(2).isEmpty() ? size - 1 : Long.parseLong(range.group(2));
    return to < from && !range.group(2).isEmpty() ? null : checked(from, to, size);
  }

  private static FileRange checked(long from, long to, long size) {
    if (from >= size) {
      throw new IllegalArgumentException("the file has " + size + " bytes");
    }
    return new FileRange(from, Math.min(to, size - 1) - from + 1);
  }
}
