package io.starling.kit.secret;

import io.starling.settings.FileFingerprint;
import io.starling.settings.Secret;
import io.starling.settings.binding.SecretFile;
import java.io.IOException;
import java.nio.file.Path;

/** Follows secrets whose files are replaced while the node runs. */
public final class SecretRotation {

  private SecretRotation() {}

  /**
   * Returns a secret as its file has it now. It stays as it is if it came from no file or a pipe.
   *
   * @throws IllegalArgumentException if the file is empty, unreadable or half-written
   */
  public static Secret next(Secret secret) {
    Path file = secret.file();
    if (file == null || FileFingerprint.isPipe(file)) {
      return secret;
    }
    Secret present = SecretFile.read(file);
    if (present.equals(secret)) {
      return secret;
    }
    try {
      FileFingerprint.requireComplete(file, null);
    } catch (IOException incomplete) {
      throw new IllegalArgumentException(incomplete.getMessage(), incomplete);
    }
    return present.replacing(secret);
  }

  /**
   * Like {@link #next}, but keeps the secret if its file is unusable. The node reports that file.
   */
  public static Secret reread(Secret secret) {
    try {
      return next(secret);
    } catch (IllegalArgumentException _) {
      return secret;
    }
  }
}
