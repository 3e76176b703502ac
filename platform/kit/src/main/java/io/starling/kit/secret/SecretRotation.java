package io.starling.kit.secret;

import io.starling.settings.Secret;
import io.starling.settings.binding.SecretFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** Follows secrets whose files are replaced while the node runs. */
public final class SecretRotation {

  private SecretRotation() {}

  /**
   * Reads a secret's file again. The secret stays as it is if it came from no file or from a pipe,
   * or if the file is now empty or unreadable.
   */
  public static Secret reread(Secret secret) {
    Path file = secret.file();
    try {
      return file != null && Files.isRegularFile(file) ? SecretFile.read(file) : secret;
    } catch (IllegalArgumentException _) {
      return secret;
    }
  }
}
