package io.starling.wamp.auth;

import java.security.GeneralSecurityException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** PBKDF2 with HMAC-SHA-256 (RFC 8018, section 5.2). */
public final class Pbkdf2 {

  private static final String NAME = "PBKDF2WithHmacSHA256";

  private Pbkdf2() {}

  /**
   * Derives a key, in time proportional to the iterations.
   *
   * @param password is encoded as UTF-8; may be empty
   * @param salt must not be empty
   * @param length the key length in bytes
   */
  public static byte[] key(String password, byte[] salt, int iterations, int length) {
    // Java refuses an empty password. HMAC pads keys with zeros, so "\0" is equivalent.
    String some = password.isEmpty() ? "\0" : password;
    PBEKeySpec spec = new PBEKeySpec(some.toCharArray(), salt, iterations, length * Byte.SIZE);
    try {
      return SecretKeyFactory.getInstance(NAME).generateSecret(spec).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + NAME, e);
    } finally {
      spec.clearPassword();
    }
  }
}
