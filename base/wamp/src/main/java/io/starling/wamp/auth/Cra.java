package io.starling.wamp.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** Keys and signatures for {@code wampcra} (WAMP, "Challenge Response Authentication"). */
public final class Cra {

  private Cra() {}

  /**
   * Derives the key of a salted secret. The key is the Base64 text of the derived bytes, which all
   * implementations use although the specification does not say so.
   *
   * @param salt the challenge's salt, which is used without decoding
   * @param keyLength the number of bytes to derive
   */
  public static byte[] saltedKey(String secret, String salt, int iterations, int keyLength) {
    return Base64.getEncoder()
        .encode(Pbkdf2.key(secret, salt.getBytes(UTF_8), iterations, keyLength));
  }

  /**
   * Signs a challenge.
   *
   * @param key the bytes of the secret, or the salted key
   * @return the Base64 signature for AUTHENTICATE
   */
  public static String signature(byte[] key, String challenge) {
    return Base64.getEncoder().encodeToString(Hashes.hmacSha256(key, challenge));
  }
}
