package io.starling.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks the text that the operating system passes as bytes: arguments, environment variables and
 * file names. The JVM decodes them in the encoding of the locale, and silently replaces what it
 * cannot decode with U+FFFD.
 */
public final class ProcessText {
  private static final char REPLACEMENT = '\ufffd';
  private static final Path ARGUMENTS = Path.of("/proc/self/cmdline");
  private static final Path VARIABLES = Path.of("/proc/self/environ");

  private ProcessText() {}

  /** Returns the cause and the remedy if the locale keeps this process from using UTF-8. */
  public static Optional<String> localeProblem() {
    String encoding = System.getProperty("sun.jnu.encoding", UTF_8.name());
    return encoding.equals(UTF_8.name())
        ? Optional.empty()
        : Optional.of(
            "the locale's encoding is "
                + encoding
                + " instead of UTF-8; set LC_ALL to an installed UTF-8 locale, such as C.UTF-8");
  }

  /** Returns why an argument of this process was not decoded, or nothing if it is intact. */
  public static Optional<String> argumentProblem(String argument) {
    return problem(argument, ARGUMENTS);
  }

  /**
   * Returns why the value of an environment variable was not decoded, or nothing if it is intact.
   */
  public static Optional<String> variableProblem(String value) {
    return problem(value, VARIABLES);
  }

  private static Optional<String> problem(String text, Path originalBytes) {
    if (text.indexOf(REPLACEMENT) < 0) {
      return Optional.empty();
    }
    return localeProblem()
        .or(
            () ->
                contains(originalBytes, text)
                    ? Optional.empty()
                    : Optional.of("it is not valid UTF-8"));
  }

  /** U+FFFD is also a valid character. Only Linux can show that the user has really passed it. */
  private static boolean contains(Path originalBytes, String text) {
    try {
      return Files.readString(originalBytes, ISO_8859_1)
          .contains(new String(text.getBytes(UTF_8), ISO_8859_1) + '\0');
    } catch (IOException _) {
      return false;
    }
  }
}
