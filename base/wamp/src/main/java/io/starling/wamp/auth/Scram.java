package io.starling.wamp.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The keys and proofs of {@code wamp-scram} (WAMP, "Salted Challenge Response Authentication
 * Mechanism"; RFC 5802, section 3). The caller derives the salted password.
 */
public final class Scram {

  /** The length of keys, signatures and proofs. */
  public static final int KEY_BYTES = 32;

  private static final byte[] UNBOUND = "n,,".getBytes(UTF_8);

  private Scram() {}

  /**
   * The values that both sides sign.
   *
   * @param authid as sent in HELLO
   * @param clientNonce the nonce sent in HELLO
   * @param nonce the nonce sent in CHALLENGE, which starts with the client's
   * @param salt the Base64 salt sent in CHALLENGE
   * @param binding the channel binding that HELLO requested, or null
   */
  public record Exchange(
      String authid,
      String clientNonce,
      String nonce,
      String salt,
      int iterations,
      @Nullable ChannelBinding binding) {

    /** Returns the AuthMessage, which is signed. */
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

  /** Returns the StoredKey: the hash of the client's key, which the router stores. */
  public static byte[] storedKey(byte[] clientKey) {
    return Hashes.sha256().digest(clientKey);
  }

  /** Returns the router's key. */
  public static byte[] serverKey(byte[] saltedPassword) {
    return Hashes.hmacSha256(saltedPassword, "Server Key");
  }

  /** Returns the client's proof that it has the salted password. */
  public static byte[] clientProof(byte[] clientKey, Exchange exchange) {
    return xor(clientKey, Hashes.hmacSha256(storedKey(clientKey), exchange.authMessage()));
  }

  /** Returns the router's proof that it has the server key. */
  public static byte[] serverSignature(byte[] serverKey, Exchange exchange) {
    return serverSignature(serverKey, exchange.authMessage());
  }

  /** Returns the router's proof for an AuthMessage in another format. */
  public static byte[] serverSignature(byte[] serverKey, String authMessage) {
    return Hashes.hmacSha256(serverKey, authMessage);
  }

  /** Verifies a client's proof against the stored key, in constant time. */
  public static boolean isProof(byte[] proof, byte[] storedKey, Exchange exchange) {
    return isProof(proof, storedKey, exchange.authMessage());
  }

  /** Verifies a client's proof for an AuthMessage in another format, in constant time. */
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
