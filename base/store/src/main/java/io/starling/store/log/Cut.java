package io.starling.store.log;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Acknowledged records that a log has lost to damage. Recovery records them in the name of an empty
 * file before it truncates the log, so that a crash cannot hide the loss. A torn write is not a
 * cut.
 *
 * @param log the {@link Journal#identity} under which they were written
 * @param last inclusive. After a power cut, later records can be lost too
 */
public record Cut(long log, long first, long last) {

  private static final Pattern NAME =
      Pattern.compile("cut-(\\p{XDigit}{16})-(\\d{1,18})-(\\d{1,18})");

  /** Returns the cut that a file notes; empty for all other files. */
  public static Optional<Cut> ofFile(String name) {
    Matcher parts = NAME.matcher(name);
    return parts.matches()
        ? Optional.of(
            new Cut(
                HexFormat.fromHexDigitsToLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3))))
        : Optional.empty();
  }

  /** Returns a name that no other cut has. It stays the same if a crash repeats the recovery. */
  public String id() {
    return HexFormat.of().toHexDigits(log) + "-" + first;
  }

  String fileName() {
    return "cut-" + id() + "-" + last;
  }
}
