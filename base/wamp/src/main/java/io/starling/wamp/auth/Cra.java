package io.starling.wamp.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** What both ends of {@code wampcra} compute (WAMP, "Challenge Response Authentication"). */
public final class Cra {

  private Cra() {}

  /**
   * Derives the key of a salted secret: the Base64 text of the derived octets, which the
   * specification does not say and everybody does.
   *
   * @param salt as it is in the challenge, whose text counts
   * @param keyLength of the derived octets, in bytes
   */
  public static byte[] saltedKey(String secret, String salt, int iterations, int keyLength) {
    return Base64.getEncoder()
        .encode(Pbkdf2.key(secret, salt.getBytes(UTF_8), iterations, keyLength));
  }

  /**
   * Signs a challenge.
   *
   * @param key the octets of the secret, or of the salted one
   * @return the signature as AUTHENTICATE has it
   */
  public static String signature(byte[] key, String challenge) {
    return Base64.getEncoder().encodeToString(Hashes.hmacSha256(key, challenge));
  }
}
