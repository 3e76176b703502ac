package io.starling.wamp.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The JDK's digests and HMACs, without checked exceptions. Strings are hashed as UTF-8. */
public final class Hashes {

  /** Copying an HMAC is several times faster than finding its provider again. */
  private static final class Prototype {
    static final Mac HMAC_SHA_256 = hmac("HmacSHA256", new byte[1]);
  }

  private Hashes() {}

  /** Returns a new digest for an algorithm that every Java runtime has. */
  public static MessageDigest digest(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + algorithm, e);
    }
  }

  /** Returns a new SHA-256 digest. */
  public static MessageDigest sha256() {
    return digest("SHA-256");
  }

  /** Returns the SHA-256 hash of a string. */
  public static byte[] sha256(String text) {
    return sha256().digest(text.getBytes(UTF_8));
  }

  /** Returns the SHA-256 hash of a string as 64 hexadecimal digits. */
  public static String sha256Hex(String text) {
    return HexFormat.of().formatHex(sha256(text));
  }

  /** Returns a new HMAC, initialized with a key that must not be empty. */
  public static Mac hmac(String algorithm, byte[] key) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(new SecretKeySpec(key, algorithm));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + algorithm, e);
    }
  }

  /** Returns a new, initialized HMAC-SHA256. */
  public static Mac hmacSha256(byte[] key) {
    try {
      Mac mac = (Mac) Prototype.HMAC_SHA_256.clone();
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return mac;
    } catch (CloneNotSupportedException | GeneralSecurityException e) {
      return hmac("HmacSHA256", key);
    }
  }

  /** Returns the HMAC-SHA256 of a string. */
  public static byte[] hmacSha256(byte[] key, String text) {
    return hmacSha256(key).doFinal(text.getBytes(UTF_8));
  }
}
