package io.starling.distribution.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.json.Json;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The identity provider of the training. Its private keys exist only in memory. */
final class TrainingIssuer {

  private static final String NAME = "https://training.invalid";
  private static final int RSA_BITS = 2048;
  private static final int ED25519_BYTES = 32;

  private final KeyPair rsa;
  private final KeyPair ed25519;

  TrainingIssuer() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(RSA_BITS);
      rsa = generator.generateKeyPair();
      ed25519 = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("every JDK has RSA and Ed25519", missing);
    }
  }

  /** Returns the entry for a realm's {@code oauth2_issuers}, as JSON. */
  String settings() {
    RSAPublicKey key = (RSAPublicKey) rsa.getPublic();
    String modulus = base64(last(RSA_BITS / Byte.SIZE, key.getModulus().toByteArray()));
    String exponent = base64(key.getPublicExponent().toByteArray());
    String point = base64(last(ED25519_BYTES, ed25519.getPublic().getEncoded()));
    List<Object> keys =
        List.of(
            Map.of("kid", "RS256", "kty", "RSA", "n", modulus, "e", exponent),
            Map.of("kid", "EdDSA", "kty", "OKP", "crv", "Ed25519", "x", point));
    return Json.write(
        Map.of(
            "issuer", NAME,
            "audiences", List.of("starling"),
            "jwks", Map.of("keys", keys),
            "groups_claim", "groups",
            "role_mapping", Map.of("guests", "guests")));
  }

  /** Returns the token of a numbered user. */
  String token(int user) throws GeneralSecurityException {
    boolean isRsa = user % 3 == 0;
    String algorithm = isRsa ? "RS256" : "EdDSA";
    Map<String, Object> claims =
        Map.ofEntries(
            Map.entry("iss", NAME),
            Map.entry("aud", "starling"),
            Map.entry("sub", "guest" + user),
            Map.entry("groups", List.of("guests")),
            Map.entry("exp", Instant.now().plus(Duration.ofHours(1)).getEpochSecond()));
    String signed = part(Map.of("alg", algorithm, "kid", algorithm)) + "." + part(claims);
    Signature signature = Signature.getInstance(isRsa ? "SHA256withRSA" : "Ed25519");
    signature.initSign((isRsa ? rsa : ed25519).getPrivate());
    signature.update(signed.getBytes(UTF_8));
    return signed + "." + base64(signature.sign());
  }

  private static String part(Map<String, Object> fields) {
    return base64(Json.write(fields).getBytes(UTF_8));
  }

  private static byte[] last(int count, byte[] bytes) {
    return Arrays.copyOfRange(bytes, bytes.length - count, bytes.length);
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
