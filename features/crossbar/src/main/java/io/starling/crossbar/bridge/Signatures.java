package io.starling.crossbar.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.http.WebhookSignature;
import io.starling.settings.Secret;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Verifies the signatures of requests. Each method throws {@link ApiError} for a bad one. */
final class Signatures {

  private static final Pattern INTEGER = Pattern.compile("[+-]?\\d+");

  private Signatures() {}

  /** Verifies the query parameters of a signed request to a caller or publisher. */
  static void verifyQuery(
      EndpointSettings endpoint,
      Secret secret,
      Map<String, List<String>> query,
      byte[] body,
      Instant now) {
    String key = parameter(query, "key");
    String timestamp = parameter(query, "timestamp");
    checkAge(timestamp, endpoint.timestampTolerance(), now);
    String signed = key + timestamp + integer(query, "seq") + integer(query, "nonce");
    String signature = parameter(query, "signature");
    if (!key.equals(endpoint.key())) {
      throw denied("the request names an unknown signing key");
    }
    byte[] expected = hmac("HmacSHA256", secret, signed, body);
    // Many Base64url encoders omit the padding.
    if (!isEqual(Base64.getUrlEncoder().encodeToString(expected), signature)
        && !isEqual(Base64.getUrlEncoder().withoutPadding().encodeToString(expected), signature)) {
      throw denied(
          "the signature is wrong; it must be the HMAC-SHA256 of key, timestamp, seq, nonce and"
              + " body, in Base64url");
    }
  }

  /** Verifies GitHub's SHA-256 signature, or the SHA-1 signature if that is the only one. */
  static void verifyGitHub(Secret secret, HttpHeaders headers, byte[] body) {
    String sha256 = headers.get("x-hub-signature-256");
    String given = sha256 != null ? sha256 : headers.get("x-hub-signature", "");
    String expected =
        sha256 != null
            ? "sha256=" + HexFormat.of().formatHex(hmac("HmacSHA256", secret, "", body))
            : "sha1=" + HexFormat.of().formatHex(hmac("HmacSHA1", secret, "", body));
    if (!isEqual(expected, given.toLowerCase(Locale.ROOT))) {
      throw ApiError.invalid(
          "the header X-Hub-Signature-256 or X-Hub-Signature is missing or wrong");
    }
  }

  private static void checkAge(String timestamp, Duration tolerance, Instant now) {
    Instant signed;
    try {
      signed = Instant.parse(timestamp);
    } catch (DateTimeParseException _) {
      throw ApiError.invalid("timestamp must be a UTC time such as 2030-01-31T12:00:00.000Z");
    }
    if (!tolerance.isZero() && Duration.between(signed, now).abs().compareTo(tolerance) > 0) {
      throw ApiError.invalid(
          "the request has expired: its timestamp differs from the router's time, "
              + now
              + ", by more than "
              + tolerance.toSeconds()
              + " s");
    }
  }

  private static String integer(Map<String, List<String>> query, String name) {
    String value = parameter(query, name);
    if (!INTEGER.matcher(value).matches()) {
      throw ApiError.invalid(name + " must be an integer");
    }
    return value;
  }

  private static String parameter(Map<String, List<String>> query, String name) {
    List<String> values = query.get(name);
    if (values == null) {
      throw ApiError.invalid(
          "the request must be signed, but the parameter " + name + " is missing");
    }
    return values.getFirst();
  }

  private static byte[] hmac(String algorithm, Secret secret, String start, byte[] body) {
    return WebhookSignature.hmac(
        algorithm, secret.reveal().getBytes(UTF_8), start.getBytes(UTF_8), body);
  }

  private static boolean isEqual(String expected, String given) {
    return MessageDigest.isEqual(expected.getBytes(UTF_8), given.getBytes(UTF_8));
  }

  private static ApiError denied(String text) {
    return new ApiError(401, "authentication_denied", text);
  }
}
