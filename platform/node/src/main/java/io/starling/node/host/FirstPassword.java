package io.starling.node.host;

import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.FirstUser;
import io.starling.store.disk.OwnerOnly;
import io.starling.store.disk.SmallFile;
import io.starling.wamp.auth.RandomBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The password of the {@link FirstUser}. It is generated at the first start, and kept in the data
 * directory's file {@value #FILE}, which only its owner can read.
 */
public final class FirstPassword {
  static final String FILE = "first-password";
  private static final int BYTES = 18;

  private FirstPassword() {}

  /**
   * Returns the user with the stored password, generating one if needed.
   *
   * @throws NodeException if the file cannot be read or created
   */
  public static FirstUser of(EffectiveConfiguration effective) {
    Path data = effective.configuration().node().dataDir();
    Path file = data.resolve(FILE);
    try {
      if (!Files.exists(file)) {
        if (!Files.isDirectory(data)) {
          Files.createDirectories(data, OwnerOnly.folder());
        }
        SmallFile.make(
            file, (RandomBytes.base64Url(BYTES) + '\n').getBytes(StandardCharsets.US_ASCII));
      }
      String password = Files.readString(file).strip();
      if (password.isEmpty()) {
        throw new NodeException(
            file + " is empty; remove it, and the node generates a new password");
      }
      return new FirstUser(password);
    } catch (IOException e) {
      throw DataDirectory.unusable(data, e);
    }
  }
}
