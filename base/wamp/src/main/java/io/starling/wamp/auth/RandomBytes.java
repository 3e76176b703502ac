package io.starling.wamp.auth;

import java.security.SecureRandom;
import java.util.Base64;

/** Unguessable bytes for keys, salts, nonces and tokens. */
public final class RandomBytes {

  private static final SecureRandom RANDOM = new SecureRandom();

  private RandomBytes() {}

  /** Returns {@code count} random bytes. */
  public static byte[] of(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  /** Returns {@code count} random bytes in Base64. */
  public static String base64(int count) {
    return Base64.getEncoder().encodeToString(of(count));
  }

  /** Returns {@code count} random bytes in unpadded Base64 that is safe in URLs and cookies. */
  public static String base64Url(int count) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(of(count));
  }
}
