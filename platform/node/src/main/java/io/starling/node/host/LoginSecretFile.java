package io.starling.node.host;

import io.starling.security.authentication.LoginSecret;
import io.starling.security.token.SecretStore;
import io.starling.settings.FileTrouble;
import io.starling.wamp.auth.RandomBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Moves the {@link LoginSecret} from the file {@value #FILE}, if the data directory has one, to the
 * store, where the other nodes of a cluster find it too.
 */
public final class LoginSecretFile {
  static final String FILE = "login-secret";

  private LoginSecretFile() {}

  /**
   * Returns the secret of the store; at the first start it is that of the file, or a new one.
   *
   * @throws NodeException when the file cannot be read or removed, or has another length
   */
  public static LoginSecret moveTo(SecretStore secrets, Path directory) {
    Path file = directory.resolve(FILE);
    try {
      LoginSecret secret = LoginSecret.in(secrets, () -> read(file));
      // Data directories can have a folder of this name, which holds no secret.
      if (!Files.isDirectory(file)) {
        Files.deleteIfExists(file);
      }
      return secret;
    } catch (IOException e) {
      throw new NodeException(file + " cannot be removed: " + FileTrouble.reason(e), e);
    }
  }

  private static byte[] read(Path file) {
    try {
      if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)
          || Files.isDirectory(file)
          || Files.size(file) == 0) {
        return RandomBytes.of(LoginSecret.BYTES);
      }
      byte[] secret = Files.readAllBytes(file);
      if (secret.length != LoginSecret.BYTES) {
        throw new NodeException(
            file + " has " + secret.length + " bytes instead of " + LoginSecret.BYTES);
      }
      return secret;
    } catch (IOException e) {
      throw new NodeException(file + " cannot be read: " + FileTrouble.reason(e), e);
    }
  }
}
