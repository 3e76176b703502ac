package io.starling.security.token;

import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * Ed25519 signatures (RFC 8032). This class is separate so that the library loads only at the first
 * signature. Verifying its signed jar took a tenth of a node's startup time.
 */
public final class Ed25519 {

  public static final int KEY_BYTES = 32;
  public static final int SIGNATURE_BYTES = 64;

  private Ed25519() {}

  /** Returns whether a message was signed with a public key's private key. */
  public static boolean verify(byte[] key, byte[] message, byte[] signature) {
    try {
      Ed25519Signer verifier = new Ed25519Signer();
      verifier.init(false, new Ed25519PublicKeyParameters(key));
      verifier.update(message, 0, message.length);
      return verifier.verifySignature(signature);
    } catch (IllegalArgumentException _) {
      return false; // The key is not a point on the curve.
    }
  }
}
