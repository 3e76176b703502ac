package io.starling.security.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A public key with the algorithms that fit its type and curve. No others are allowed, so a public
 * key is never used as a shared secret.
 *
 * <p>Threads: immutable.
 */
public final class VerifyingKey {

  private static final int RSA_BITS_MIN = 2048;
  private static final Set<String> RSA =
      Set.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512");

  /** All supported algorithms. */
  public static final Set<String> ALGORITHMS =
      Set.of(
          "ES256", "ES384", "ES512", "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "EdDSA");

  private final JWK key;
  private final Set<String> algorithms;

  private VerifyingKey(JWK key, Set<String> algorithms) {
    this.key = key;
    this.algorithms = algorithms;
  }

  /** Normalizes an algorithm's name: {@code Ed25519} is a newer name for EdDSA (RFC 9864). */
  public static String algorithm(String name) {
    return name.equals("Ed25519") ? "EdDSA" : name;
  }

  /** Returns its {@code kid}, or null. */
  public @Nullable String id() {
    return key.getKeyID();
  }

  /** Returns whether it can verify signatures of an algorithm. */
  public boolean fits(String algorithm) {
    return algorithms.contains(algorithm);
  }

  static VerifyingKey of(ECKey key) {
    return new VerifyingKey(key.toPublicJWK(), Set.of("ES256"));
  }

  /**
   * Reads a JSON web key set (RFC 7517). Keys that cannot verify signatures are left out.
   *
   * @throws IllegalArgumentException if it is not a key set
   */
  public static List<VerifyingKey> readSet(Map<String, Object> set) {
    if (!(set.get("keys") instanceof List<?> items)) {
      throw new IllegalArgumentException("is not a key set; write it like {\"keys\": [...]}");
    }
    List<VerifyingKey> keys = new ArrayList<>();
    for (Object item : items) {
      VerifyingKey key = item instanceof Map<?, ?> map ? read(map) : null;
      if (key != null) {
        keys.add(key);
      }
    }
    return List.copyOf(keys);
  }

  /**
   * Parses a JSON web key set.
   *
   * @throws IllegalArgumentException if it is not a key set
   */
  public static List<VerifyingKey> readSet(String json) {
    try {
      return readSet(JSONObjectUtils.parse(json));
    } catch (ParseException e) {
      throw new IllegalArgumentException("is not a key set: " + e.getMessage(), e);
    }
  }

  private static @Nullable VerifyingKey read(Map<?, ?> map) {
    Map<String, Object> json = new HashMap<>();
    map.forEach((name, value) -> json.put(String.valueOf(name), value));
    JWK key;
    try {
      key = JWK.parse(json);
    } catch (ParseException | IllegalArgumentException _) {
      return null; // An unknown key type.
    }
    KeyUse use = key.getKeyUse();
    if (key.isPrivate() || (use != null && !use.equals(KeyUse.SIGNATURE))) {
      return null;
    }
    Set<String> possible =
        switch (key) {
          case RSAKey rsa when rsa.size() >= RSA_BITS_MIN -> RSA;
          case ECKey ec when ec.getCurve().equals(Curve.P_256) -> Set.of("ES256");
          case ECKey ec when ec.getCurve().equals(Curve.P_384) -> Set.of("ES384");
          case ECKey ec when ec.getCurve().equals(Curve.P_521) -> Set.of("ES512");
          case OctetKeyPair pair when pair.getCurve().equals(Curve.Ed25519) -> Set.of("EdDSA");
          default -> Set.of();
        };
    if (key.getAlgorithm() != null) {
      String only = algorithm(key.getAlgorithm().getName());
      possible = possible.contains(only) ? Set.of(only) : Set.of();
    }
    return possible.isEmpty() ? null : new VerifyingKey(essentials(key), possible);
  }

  /** Drops certificates and other members that no verification needs. */
  private static JWK essentials(JWK key) {
    Map<String, Object> members = new HashMap<>(key.getRequiredParams());
    members.put("kid", key.getKeyID());
    try {
      return JWK.parse(members);
    } catch (ParseException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns whether a token was signed with the private half. */
  boolean hasSigned(SignedJWT token) {
    JWSAlgorithm algorithm = token.getHeader().getAlgorithm();
    if (!fits(algorithm(algorithm.getName()))) {
      return false;
    }
    try {
      return switch (key) {
        case OctetKeyPair pair ->
            Ed25519.verify(
                pair.getDecodedX(), token.getSigningInput(), token.getSignature().decode());
        case RSAKey rsa -> verify(new RSASSAVerifier(rsa.toRSAPublicKey()), token);
        case ECKey ec -> verify(new ECDSAVerifier(ec.toECPublicKey()), token);
        default -> false;
      };
    } catch (JOSEException _) {
      return false; // For example, the key is not a point on its curve.
    }
  }

  private static boolean verify(JWSVerifier verifier, SignedJWT token) throws JOSEException {
    return verifier.verify(token.getHeader(), token.getSigningInput(), token.getSignature());
  }
}
