package io.starling.gateway.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.DocumentBinder;
import io.starling.documents.DocumentText;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.SignatureCheck.Delivery;
import io.starling.settings.Secret;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests as each service documents them. The test computes their signatures by itself. */
class SignatureCheckTest {

  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  private static final String BODY =
      "{\"id\": \"evt_1\", \"event_id\": \"Ev1\", \"name\": \"Zoë\"}";
  private static final long TIME = 1_798_275_600;

  private final Findings findings = new Findings();

  private SignatureCheck check(String keys) {
    Map<Object, Object> written = new HashMap<>((Map<?, ?>) DocumentText.read("{" + keys + "}"));
    written.put("secret", Secret.of(SECRET));
    Expression security =
        new Compiler(Map.of(), _ -> null, findings::fault, _ -> {}).compile(written, "");
    return SignatureCheck.read(new DocumentBinder(findings).locate(security));
  }

  private static byte[] hmac(String algorithm, byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(new SecretKeySpec(key, algorithm));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static String hex(String text) {
    return HexFormat.of().formatHex(hmac("HmacSHA256", SECRET.getBytes(UTF_8), text));
  }

  private static String base64(String algorithm, byte[] key, String text) {
    return Base64.getEncoder().encodeToString(hmac(algorithm, key, text));
  }

  private static Delivery verify(
      SignatureCheck check, Map<String, String> sent, String body, long now) {
    HttpHeaders headers = new DefaultHttpHeaders();
    sent.forEach(headers::add);
    return check.verify(headers, body.getBytes(UTF_8), Instant.ofEpochSecond(now));
  }

  static Stream<org.junit.jupiter.params.provider.Arguments> services() {
    byte[] plain = SECRET.getBytes(UTF_8);
    byte[] decoded = Base64.getDecoder().decode(SECRET.substring("whsec_".length()));
    String svix = base64("HmacSHA256", decoded, "msg_1." + TIME + "." + BODY);
    return Stream.of(
        arguments(
            "scheme: stripe",
            Map.of(
                "Stripe-Signature",
                "t=%d,v1=00,v1=%s,v0=ff".formatted(TIME, hex(TIME + "." + BODY))),
            "evt_1"),
        arguments(
            "scheme: slack",
            Map.of(
                "X-Slack-Request-Timestamp",
                "" + TIME,
                "X-Slack-Signature",
                "v0=" + hex("v0:" + TIME + ":" + BODY)),
            "Ev1"),
        arguments(
            "scheme: shopify",
            Map.of(
                "X-Shopify-Webhook-Id",
                "b54",
                "X-Shopify-Hmac-Sha256",
                base64("HmacSHA256", plain, BODY)),
            "b54"),
        arguments(
            "scheme: standard",
            Map.of(
                "svix-id",
                "msg_1",
                "svix-timestamp",
                "" + TIME,
                "svix-signature",
                "v2,AA v1," + svix),
            "msg_1"),
        arguments(
            "scheme: hmac, header: X-Sig",
            Map.of("X-Sig", hex(BODY).toUpperCase(Locale.ROOT)),
            null),
        arguments(
            "scheme: hmac, header: X-Sig, prefix: sha1=, algorithm: sha1, encoding: base64,"
                + " id_header: X-Id",
            Map.of("X-Id", "7", "X-Sig", "sha1=" + base64("HmacSHA1", plain, BODY)),
            "7"),
        arguments(
            "scheme: hmac, header: S, prefix: h1=, timestamp_header: S, timestamp_prefix: ts=,"
                + " id_header: I, signed: '{id}:{timestamp}:{body}'",
            Map.of(
                "I", "8", "S", "ts=%d000;h1=%s".formatted(TIME, hex("8:" + TIME + "000:" + BODY))),
            "8"));
  }

  @ParameterizedTest
  @MethodSource("services")
  void onlyTheSignedBodyIsAccepted(String keys, Map<String, String> headers, String id) {
    SignatureCheck check = check(keys);

    assertThat(findings.faults("")).isEmpty();
    assertThat(verify(check, headers, BODY, TIME).id(Json.read(BODY))).isEqualTo(id);
    assertThatThrownBy(() -> verify(check, headers, BODY + " ", TIME))
        .hasMessageContaining("no valid signature");
    assertThatThrownBy(() -> verify(check, Map.of(), BODY, TIME))
        .isInstanceOf(SignatureCheck.Refusal.class);
  }

  @Test
  void aTimestampIsValidForFiveMinutesAndCannotBeReplaced() {
    SignatureCheck check = check("scheme: stripe");
    String signature = ",v1=" + hex(TIME + "." + BODY);
    Map<String, String> headers = Map.of("Stripe-Signature", "t=" + TIME + signature);
    Map<String, String> renewed =
        Map.of("Stripe-Signature", "t=" + (TIME + 900) + ",t=" + TIME + signature);

    assertThat(verify(check, headers, BODY, TIME - 300))
        .isEqualTo(verify(check, headers, BODY, TIME + 300));
    assertThatThrownBy(() -> verify(check, headers, BODY, TIME + 301))
        .hasMessageContaining("five minutes");
    assertThatThrownBy(() -> verify(check, headers, BODY, TIME - 301))
        .hasMessageContaining("five minutes");
    assertThatThrownBy(() -> verify(check, renewed, BODY, TIME + 900))
        .hasMessageContaining("no valid");
  }

  @Test
  void stripesTestSchemeIsNotAccepted() {
    Map<String, String> headers =
        Map.of("Stripe-Signature", "t=" + TIME + ",v0=" + hex(TIME + "." + BODY));

    assertThatThrownBy(() -> verify(check("scheme: stripe"), headers, BODY, TIME))
        .hasMessageContaining("no valid signature");
  }

  @Test
  void aReplayWithoutAnIdKeepsItsFingerprintWhateverIsAddedToTheHeader() {
    String signature = "t=" + TIME + ",v1=" + hex(TIME + ".a=b");
    SignatureCheck check = check("scheme: stripe");

    assertThat(verify(check, Map.of("Stripe-Signature", signature), "a=b", TIME).id(null))
        .isNotNull()
        .isEqualTo(
            verify(check, Map.of("Stripe-Signature", signature + ",v1=00"), "a=b", TIME).id(null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "scheme: strip | did you mean 'stripe'",
        "scheme: hmac | header",
        "scheme: hmac, header: 'a b' | name of a header",
        "scheme: hmac, header: S, signed: '{timestamp}' | must end with {body}",
        "scheme: hmac, header: S, signed: '{url}{body}' | must end with {body}",
        "scheme: hmac, header: S, timestamp_header: T | set both timestamp_header and {timestamp}",
        "scheme: hmac, header: S, signed: '{id}{body}' | needs id_header"
      })
  void aSchemeThatCannotProtectARequestIsRefused(String keys, String error) {
    check(keys);

    assertThat(findings.faults("")).anyMatch(fault -> fault.contains(error));
  }
}
