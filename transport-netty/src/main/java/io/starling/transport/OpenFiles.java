package io.starling.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Computes the connection limit from the process's file descriptor limit. If connections used up
 * the descriptors, new ones would wait unnoticed, and the store could not open files.
 */
final class OpenFiles {
  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final Path OPEN = Path.of("/proc/self/fd");
  private static final Pattern SOFT_LIMIT = Pattern.compile("Max open files +(\\d+) .*");

  /** Descriptors for the store's files, cluster links and the gateway's connections. */
  private static final int RESERVE = 64;

  private static final int LEAST = 16;

  private OpenFiles() {}

  /** Returns the connection limit, or {@code Integer.MAX_VALUE} if it is unknown. */
  static int connections() {
    try (Stream<Path> open = Files.list(OPEN)) {
      return connections(Files.readAllLines(LIMITS), open.count());
    } catch (IOException _) {
      return Integer.MAX_VALUE; // Not Linux.
    }
  }

  /**
   * Computes the connection limit.
   *
   * @param limits the lines of {@code /proc/self/limits}
   * @param open the number of files that are already open
   */
  static int connections(List<String> limits, long open) {
    return limits.stream()
        .map(SOFT_LIMIT::matcher)
        .filter(Matcher::matches)
        .mapToInt(
            found ->
                Math.clamp(
                    Long.parseLong(found.group(1)) - open - RESERVE, LEAST, Integer.MAX_VALUE))
        .findFirst()
        .orElse(Integer.MAX_VALUE);
  }
}
