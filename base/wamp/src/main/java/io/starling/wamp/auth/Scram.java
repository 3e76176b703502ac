package io.starling.wamp.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The arithmetic of {@code wamp-scram} (WAMP, "Salted Challenge Response Authentication Mechanism";
 * RFC 5802, section 3), from the salted password on: how that is derived is the caller's business.
 */
public final class Scram {

  /** The bytes of keys, signatures and proofs. */
  public static final int KEY_BYTES = 32;

  private static final byte[] UNBOUND = "n,,".getBytes(UTF_8);

  private Scram() {}

  /**
   * What both ends sign.
   *
   * @param authid as sent in HELLO
   * @param clientNonce the text sent in HELLO
   * @param nonce the text sent in CHALLENGE, which begins with the client's
   * @param salt the Base64 text sent in CHALLENGE
   * @param binding what HELLO wanted the login to be bound to, or null
   */
  public record Exchange(
      String authid,
      String clientNonce,
      String nonce,
      String salt,
      int iterations,
      @Nullable ChannelBinding binding) {

    /** Returns the text that is signed. */
    public String authMessage() {
      return "n="
          + SaslPrep.prepare(authid).replace("=", "=3D").replace(",", "=2C")
          + ",r="
          + clientNonce
          + ",r="
          + nonce
          + ",s="
          + salt
          + ",i="
          + iterations
          + ",c="
          + Base64.getEncoder().encodeToString(binding == null ? UNBOUND : binding.scramInput())
          + ",r="
          + nonce;
    }
  }

  /** Returns the client's key. */
  public static byte[] clientKey(byte[] saltedPassword) {
    return Hashes.hmacSha256(saltedPassword, "Client Key");
  }

  /** Returns what the router keeps of the client's key. */
  public static byte[] storedKey(byte[] clientKey) {
    return Hashes.sha256().digest(clientKey);
  }

  /** Returns the router's key. */
  public static byte[] serverKey(byte[] saltedPassword) {
    return Hashes.hmacSha256(saltedPassword, "Server Key");
  }

  /** Returns what the client sends, to show that it has the salted password. */
  public static byte[] clientProof(byte[] clientKey, Exchange exchange) {
    return xor(clientKey, Hashes.hmacSha256(storedKey(clientKey), exchange.authMessage()));
  }

  /** Returns what the router answers, to show that it has the server key. */
  public static byte[] serverSignature(byte[] serverKey, Exchange exchange) {
    return serverSignature(serverKey, exchange.authMessage());
  }

  /** Returns the same for a text of another dialect. */
  public static byte[] serverSignature(byte[] serverKey, String authMessage) {
    return Hashes.hmacSha256(serverKey, authMessage);
  }

  /** Returns whether a proof is that of the stored key; takes as long for a wrong one. */
  public static boolean isProof(byte[] proof, byte[] storedKey, Exchange exchange) {
    return isProof(proof, storedKey, exchange.authMessage());
  }

  /** Returns the same for a text of another dialect. */
  public static boolean isProof(byte[] proof, byte[] storedKey, String authMessage) {
    byte[] signature = Hashes.hmacSha256(storedKey, authMessage);
    byte[] candidate = proof.length == KEY_BYTES ? proof : new byte[KEY_BYTES];
    boolean same = MessageDigest.isEqual(storedKey(xor(candidate, signature)), storedKey);
    return same && proof.length == KEY_BYTES;
  }

  private static byte[] xor(byte[] a, byte[] b) {
    byte[] result = new byte[a.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = (byte) (a[i] ^ b[i]);
    }
    return result;
  }
}
