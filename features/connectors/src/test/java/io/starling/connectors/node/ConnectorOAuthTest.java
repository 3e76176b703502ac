package io.starling.connectors.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.starling.client.WampException;
import io.starling.connectors.node.RecordingService.Request;
import io.starling.connectors.node.RecordingService.Response;
import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Token requests as Auth0, Microsoft Entra ID and Okta document them. */
@Timeout(120)
@FullTier
class ConnectorOAuthTest {

  private static final String TOKEN = "{\"access_token\": \"t0k3n\", \"expires_in\": \"3599\"}";

  @TempDir private static Path directory;
  private static ConnectorSite site;
  private static KeyPair keys;

  @BeforeAll
  static void start() throws IOException, GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(384);
    keys = generator.generateKeyPair();
    String pem =
        "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
            .formatted(Base64.getMimeEncoder().encodeToString(keys.getPrivate().getEncoded()));
    Path file = Files.writeString(directory.resolve("pem"), pem);
    site = new ConnectorSite(directory, "pem: {file: '%s', realms: [shop]}".formatted(file));
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  private static void load(String name, String keys, Function<Request, Response> issuer) {
    site.service.on(name + "-issuer", issuer);
    site.load(
        name,
        "login: {type: oauth2, token_url: '%s/%s-issuer', client_id: app, %s}"
            .formatted(site.service.url(), name, keys),
        "method: GET");
  }

  private static Map<String, List<String>> form(String name) {
    return new QueryStringDecoder(site.sent(name + "-issuer").body(), false).parameters();
  }

  @Test
  void theSecretCanBeInTheBodyWithAnAudienceAndResources() {
    load(
        "posted",
        "client_secret: {secret: key}, client_secret_in: body, scope: 'a,b c',"
            + " audience: 'https://api/', resource: [0003-c000, 'urn:b']",
        _ -> Response.of(200, TOKEN));

    site.call("posted", Map.of());

    assertThat(form("posted"))
        .isEqualTo(
            Map.of(
                "grant_type", List.of("client_credentials"),
                "client_id", List.of("app"),
                "client_secret", List.of(ConnectorSite.KEY),
                "scope", List.of("a,b c"),
                "audience", List.of("https://api/"),
                "resource", List.of("0003-c000", "urn:b")));
    assertThat(site.sent("posted-issuer").header("Authorization")).isNull();
    assertThat(site.sent("posted").header("Authorization")).isEqualTo("Bearer t0k3n");
  }

  /** A rotated secret replaces the running connector in the same way as an edit. */
  @Test
  void aTokenStaysHiddenAfterItsConnectorIsEdited() {
    Function<String, Response> issue =
        token -> Response.of(200, Json.write(Map.of("access_token", token)));
    load("edited", "client_secret: {secret: key}", _ -> issue.apply("first-Qw7Lp2x"));
    site.call("edited", Map.of());

    for (String scope : List.of("read", "write")) {
      load(
          "edited",
          "client_secret: {secret: key}, scope: " + scope,
          _ -> issue.apply("second-Zr2Kd9w"));
    }
    site.service.on("edited", _ -> Response.of(200, Json.write(Map.of("old", "first-Qw7Lp2x"))));

    assertThat(site.call("edited", Map.of())).isEqualTo(Map.of("old", "(hidden)"));
    assertThat(site.sent("edited").header("Authorization")).isEqualTo("Bearer second-Zr2Kd9w");
  }

  @Test
  void aPrivateKeySignsAnAssertion() throws GeneralSecurityException {
    load("signed", "private_key: {secret: pem}, key_id: k1", _ -> Response.of(200, TOKEN));

    site.call("signed", Map.of());

    assertThat(form("signed").get("client_assertion_type"))
        .containsExactly("urn:ietf:params:oauth:client-assertion-type:jwt-bearer");
    String[] jwt = form("signed").get("client_assertion").getFirst().split("\\.", -1);
    Signature signature = Signature.getInstance("SHA384withECDSAinP1363Format");
    signature.initVerify(keys.getPublic());
    signature.update((jwt[0] + "." + jwt[1]).getBytes(UTF_8));
    assertThat(signature.verify(Base64.getUrlDecoder().decode(jwt[2]))).isTrue();
    assertThat(new String(Base64.getUrlDecoder().decode(jwt[0]), UTF_8))
        .contains("\"kid\":\"k1\"", "\"alg\":\"ES384\"");
    assertThat(new String(Base64.getUrlDecoder().decode(jwt[1]), UTF_8))
        .contains("\"iss\":\"app\"", "\"sub\":\"app\"", "signed-issuer\"", "\"jti\"", "\"exp\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "private_key: {secret: key} | private_key",
        "private_key: {secret: pem}, algorithm: RS256 | must be RSA",
        "private_key: {secret: pem}, client_secret: {secret: key} | either",
        "client_secret: {secret: key}, key_id: k1 | needs private_key"
      })
  void aLoginThatCannotWorkIsRefused(String keys, String error) {
    assertThatThrownBy(() -> load("refused", keys, _ -> Response.of(200, TOKEN)))
        .hasMessageContaining(error)
        .hasMessageNotContaining(ConnectorSite.KEY);
  }

  @Test
  void theIssuersErrorIsShownWithoutTheSecretAndItsDelayIsObeyed() {
    load(
        "limited",
        "client_secret: {secret: key}, client_secret_in: body",
        request ->
            Response.of(
                429,
                Json.write(Map.of("error", "slow_down", "error_description", request.body())),
                "Retry-After",
                "600"));

    for (int i = 0; i < 100; i++) {
      WampException error = site.error("limited", Map.of());
      assertThat(error.args().toString())
          .contains("status 429: slow_down: ", "client_secret=(hidden)");
      assertThat((Long) error.kwargs().get("retry_after_ms")).isBetween(480_000L, 600_000L);
    }

    assertThat(site.service.requests("limited-issuer")).hasSize(1);
    assertThat(site.status("limited")).contains("state=blocked", "slow_down");
  }

  @Test
  void anEchoedSecretWithAQuoteIsHiddenInTheIssuersError() {
    Map<String, String> error =
        Map.of("error", "invalid_client", "error_description", "bad secret " + ConnectorSite.KEY);
    load("quoted", "client_secret: {secret: key}", _ -> Response.of(401, Json.write(error)));

    assertThat(site.error("quoted", Map.of()).args().toString()).contains("bad secret (hidden)");
    assertThat(site.status("quoted")).contains("bad secret (hidden)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lines  | {"error": "e", "error_description": "Für \\"a\\"\\r\\nTrace"} | 400: e: Für "a" Trace
          nested | {"error": {"message": "no such app", "code": 101}}        | 400: no such app
          plain  | {"message": "no such app"}                                | 400: no such app
          """)
  void anErrorThatDepartsFromTheStandardIsShown(String name, String body, String shown) {
    load(name, "client_secret: {secret: key}", _ -> Response.of(400, body));

    assertThat(site.error(name, Map.of()).args().toString()).contains(shown);
  }
}
