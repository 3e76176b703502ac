package io.starling.settings.binding;

import io.starling.settings.FileTrouble;
import io.starling.settings.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads files that contain one secret. */
public final class SecretFile {

  private static final Pattern LINE_END = Pattern.compile("\\r?\\n\\z");

  private SecretFile() {}

  /**
   * Returns a file's content without its line end.
   *
   * @throws IllegalArgumentException if the file is empty or cannot be read
   */
  public static Secret read(Path file) {
    try {
      String text = LINE_END.matcher(TextFile.read(file)).replaceFirst("");
      if (text.isBlank()) {
        throw new IllegalArgumentException(
            "'" + file + "' is empty; write the secret into this file");
      }
      return Secret.from(file, text);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "'" + file + "' cannot be read: " + FileTrouble.reason(e), e);
    }
  }

  /**
   * Returns a warning if a secret's file ends in white space that belongs to the secret. An editor
   * does not show it, and the only symptom is a refused login. PEM ignores such white space.
   */
  public static Optional<String> warning(Secret secret) {
    String text = secret.reveal();
    if (secret.file() == null || text.equals(text.stripTrailing()) || text.contains("-----END ")) {
      return Optional.empty();
    }
    String end = text.endsWith("\n") || text.endsWith("\r") ? "a blank line" : "a space";
    return Optional.of(
        "'"
            + secret.file()
            + "' ends in "
            + end
            + ", which can become part of the secret; remove it unless that is intended");
  }
}
