package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.security.model.Cidr;
import io.starling.testing.FullTier;
import io.starling.transport.ProxySettings;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code forward} does as an HTTP intermediary (RFC 9110, section 7.6). */
@Timeout(60)
@FullTier
class ProxyRulesTest {

  private static final String PATHS =
      """
      /same/[...]:
        get: {action: {type: forward, host: "URL"}}
        options: {action: {type: forward, host: "URL"}}
      /svc/[...]: {get: {action: {type: forward, host: "URL/api", path: "{{request.path_info}}"}}}
      /locked: {security: {type: basic}, options: {action: {type: forward, host: "URL"}}}
      /set:
        get:
          action:
            type: forward
            host: "URL"
            headers: {x-user: ann, x-real-ip: null, x-forwarded-proto: https}
      /edited:
        get:
          action:
            type: forward
            host: "URL"
            headers: "{{request.headers |> without([x-debug]) |> put(x-user, ann)}}"
      /read:
        get:
          action: {type: forward, host: "URL"}
          response: {on_result: {body: {all: "{{action.result.body}}"}}}
      /pass:
        get: {action: {type: forward, host: "URL", headers: {}, credentials: pass, cookies: pass}}
      /named:
        get: {action: {type: forward, host: "URL", headers: {cookie: "{{request.headers.cookie}}"}}}
      /own:
        get:
          action: {type: forward, host: "URL", headers: {x-user: ann}, body: text}
          response: {on_result: {body: {all: "{{action.result.body}}"}}}
      /secret:
        get: {action: {type: forward, host: "URL", headers: {x-token: k7Qz91xW22}}}
      """;

  private static final String[] FORGED = {
    "X-Forwarded-For: 198.51.100.1, 192.0.2.7",
    "X-Forwarded-Proto: https",
    "X-Forwarded-Host: shop.example",
    "X-Forwarded-Prefix: /shop",
    "X_Forwarded_For: 198.51.100.1",
    "X-Real-IP: 198.51.100.1",
    "Forwarded: for=198.51.100.1",
    "Via: 1.1 edge"
  };

  private static ProxiedService proxy;

  @BeforeAll
  static void start() throws IOException {
    proxy = new ProxiedService(PATHS);
    ProxySettings trusted =
        new ProxySettings(
            Cidr.parse("127.0.0.0/8")::contains,
            ProxySettings.Header.OFF,
            ProxySettings.Way.X_FORWARDED_FOR);
    proxy.node.open("behind", listener -> listener.withProxies(trusted));
  }

  @AfterAll
  static void stop() throws IOException {
    proxy.close();
  }

  private static Map<String, String> received(String request, String... headers)
      throws IOException {
    assertThat(proxy.send(request, headers)).startsWith("HTTP/1.1 200");
    return proxy.received().headers();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/t/same", "/t/edited"})
  void forgedForwardingHeadersAreReplaced(String path) throws IOException {
    assertThat(received("GET " + path, FORGED))
        .containsEntry("x-forwarded-for", "127.0.0.1")
        .containsEntry("x-real-ip", "127.0.0.1")
        .containsEntry("x-forwarded-proto", "http")
        .containsEntry("x-forwarded-host", "localhost:81")
        .containsEntry("via", "1.1 edge, 1.1 starling")
        .doesNotContainKeys("forwarded", "x-forwarded-prefix", "x_forwarded_for");
  }

  @Test
  void aTrustedProxyIsBelievedButItsClientIsNot() throws IOException {
    proxy.sendTo("behind", "GET /t/same", FORGED);

    assertThat(proxy.received().headers())
        .containsEntry("x-forwarded-for", "192.0.2.7, 127.0.0.1")
        .containsEntry("x-real-ip", "192.0.2.7")
        .containsEntry("x-forwarded-proto", "https")
        .containsEntry("x-forwarded-host", "shop.example")
        .containsEntry("x-forwarded-prefix", "/shop")
        .containsEntry(
            "forwarded", "for=192.0.2.7;proto=https;host=\"shop.example\", for=127.0.0.1")
        .doesNotContainKey("x_forwarded_for");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/t/set", "/t/edited"})
  void settingOneHeaderKeepsTheContentType(String path) throws IOException {
    assertThat(received("GET " + path, "Content-Type: text/csv", "X-User: eve", "X-Debug: 1"))
        .containsEntry("content-type", "text/csv")
        .containsEntry("x-user", "ann")
        .doesNotContainKey("x-debug");
  }

  @Test
  void theSpecificationsHeadersWin() throws IOException {
    assertThat(received("GET /t/set", "X_User: eve"))
        .containsEntry("x-forwarded-proto", "https")
        .doesNotContainKeys("x_user", "x-real-ip");
  }

  @ParameterizedTest
  @CsvSource({
    "/t/set,",
    "/t/pass, authorization cookie",
    "/t/named, cookie",
    "/t/edited, authorization cookie x-auth-token"
  })
  void anActionWithHeadersSendsOnlyTheCredentialsThatItAsksFor(
      String path, @Nullable String expected) throws IOException {
    Map<String, String> headers =
        received("GET " + path, "Authorization: Bearer a", "Cookie: s=1", "X-Auth-Token: a");

    assertThat(Stream.of("authorization", "cookie", "x-auth-token").filter(headers::containsKey))
        .containsExactly(expected == null ? new String[0] : expected.split(" ", -1));
  }

  @Test
  void headersAboutBodiesThatTheGatewayReplacesAreNotKept() throws IOException {
    String[] headers = {"Content-Type: text/csv", "Accept: text/html", "If-Match: \"a\""};

    assertThat(received("GET /t/set", headers)).containsKeys("content-type", "accept", "if-match");
    assertThat(received("GET /t/own", headers))
        .doesNotContainKeys("content-type", "accept", "if-match");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/t/set", "/t/edited"})
  void connectionRemovesOnlyTheClientsOwnHeaders(String path) throws IOException {
    assertThat(
            received(
                "GET " + path,
                "Connection: x-hop, x-user, x-forwarded-for",
                "X-Hop: 1",
                "X-User: ann",
                "Keep-Alive: timeout=5",
                "Proxy-Authorization: Basic YTpi",
                "TE: trailers"))
        .containsKeys("x-user", "x-forwarded-for")
        .doesNotContainKeys("connection", "x-hop", "keep-alive", "proxy-authorization", "te");
  }

  @Test
  void anErrorThatMustBeMaskedIsNotCompressed() throws IOException {
    assertThat(received("GET /t/secret", "Accept-Encoding: gzip"))
        .containsEntry("accept-encoding", "identity");
    assertThat(received("GET /t/set", "Accept-Encoding: gzip"))
        .containsEntry("accept-encoding", "gzip");
  }

  @Test
  void aBodyThatTheGatewayReadsIsRequestedWhole() throws IOException {
    String[] conditions = {"If-None-Match: \"a\"", "Range: bytes=0-1"};

    assertThat(received("GET /t/read", conditions)).doesNotContainKeys("if-none-match", "range");
    assertThat(received("GET /t/set", conditions)).containsKeys("if-none-match", "range");
  }

  @Test
  void optionsIsForwardedLikeOtherMethods() throws IOException {
    assertThat(received("OPTIONS /t/same", "Max-Forwards: 3")).containsEntry("max-forwards", "2");
    assertThat(proxy.received().method()).isEqualTo("OPTIONS");
    assertThat(proxy.send("OPTIONS /t/locked")).startsWith("HTTP/1.1 401");
  }

  @Test
  void theGatewayAnswersTheOtherOptionsRequests() throws IOException {
    assertThat(
            proxy.send(
                "OPTIONS /t/locked",
                "Origin: http://localhost",
                "Access-Control-Request-Method: GET"))
        .startsWith("HTTP/1.1 204")
        .contains("access-control-allow-methods");
    assertThat(proxy.send("OPTIONS /t/same", "Max-Forwards: 0")).startsWith("HTTP/1.1 204");
    assertThat(proxy.send("OPTIONS /t/svc")).startsWith("HTTP/1.1 204");
  }

  @Test
  void aWebSocketIsRefused() throws IOException {
    assertThat(proxy.send("GET /t/same", "Connection: Upgrade", "Upgrade: WebSocket"))
        .startsWith("HTTP/1.1 501")
        .contains("WebSocket");
  }

  /** Apache HttpClient offers TLS by default. */
  @Test
  void anOptionalUpgradeIsIgnored() throws IOException {
    assertThat(received("GET /t/same", "Connection: Upgrade", "Upgrade: TLS/1.2"))
        .doesNotContainKey("upgrade");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      textBlock =
          """
          /t/svc/items URL/api/items/?page=2#top /t/svc/items/?page=2#top
          /t/svc/a/b/ URL/api/login /t/svc/login
          /t/svc URL/api?a /t/svc?a
          /t/svc/a URL/apiary URL/apiary
          /t/svc/a /api/login /api/login
          /t/svc/a URL0/api/a URL0/api/a
          /t/svc/a https://other.example/api/a https://other.example/api/a
          /t/same/a URL/t/same/b /t/same/b
          /t/same/a URL /
          /t/same/a URL//other.example /.//other.example
          """)
  void aLocationAtTheServiceLeadsThroughTheGateway(String path, String sent, String received)
      throws IOException {
    String url = proxy.service.url();

    assertThat(proxy.send("GET " + path, "X-Location: " + sent.replace("URL", url)))
        .containsIgnoringCase("\r\nlocation: " + received.replace("URL", url) + "\r\n");
  }
}
