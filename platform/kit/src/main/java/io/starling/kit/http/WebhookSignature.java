package io.starling.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.wamp.auth.Hashes;
import java.util.Base64;
import javax.crypto.Mac;

/** The HMAC signatures of the Standard Webhooks specification. */
public final class WebhookSignature {

  /** The header with the id of a delivery, which is the same in all its attempts. */
  public static final String ID = "webhook-id";

  /** The header with the time of an attempt, in seconds since 1970. */
  public static final String TIMESTAMP = "webhook-timestamp";

  /** The header with one signature for each key, separated by spaces. */
  public static final String SIGNATURE = "webhook-signature";

  private static final String PREFIX = "whsec_";
  private static final int KEY_MIN = 16;

  private WebhookSignature() {}

  /**
   * Returns the bytes of a key such as {@code whsec_MfKQ9r8G...}.
   *
   * @throws IllegalArgumentException if it is malformed; the message does not quote it
   */
  public static byte[] parseKey(String text) {
    try {
      byte[] key =
          Base64.getDecoder()
              .decode(text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text);
      if (key.length >= KEY_MIN) {
        return key;
      }
    } catch (IllegalArgumentException malformed) {
      // Its message would reveal a part of the key.
    }
    throw new IllegalArgumentException(
        "the secret must be " + PREFIX + " followed by at least " + KEY_MIN + " bytes in Base64");
  }

  /** Returns a key in the form that receivers' libraries take. */
  public static String formatKey(byte[] key) {
    return PREFIX + Base64.getEncoder().encodeToString(key);
  }

  /** Returns one entry of the header {@value #SIGNATURE}. */
  public static String standard(byte[] key, String id, String timestamp, byte[] body) {
    byte[] start = (id + "." + timestamp + ".").getBytes(UTF_8);
    return "v1," + Base64.getEncoder().encodeToString(hmac("HmacSHA256", key, start, body));
  }

  /** Returns the HMAC of a prefix and a body, with an algorithm such as {@code HmacSHA1}. */
  public static byte[] hmac(String algorithm, byte[] key, byte[] start, byte[] body) {
    Mac mac = Hashes.hmac(algorithm, key);
    mac.update(start);
    return mac.doFinal(body);
  }
}
