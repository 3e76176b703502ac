package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.security.model.Cidr;
import io.starling.testing.FullTier;
import io.starling.transport.ProxySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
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
      /report: {get: {action: {type: forward, host: "URL", path: /report}}}
      /status:
        get: &status
          action: {type: forward, host: "URL", headers: {x-user: ann}}
          response: {on_result: {status_code: 200}}
        put: *status
      /same-status:
        get:
          action: {type: forward, host: "URL", headers: {x-user: ann}}
          response: {on_result: {status_code: "{{action.result.status_code}}"}}
      /labeled:
        get:
          action: {type: forward, host: "URL", headers: {x-user: ann}}
          response: {on_result: {headers: {x-label: "{{action.result.body}}"}}}
      /excused:
        get:
          action: {type: forward, host: "URL", headers: {x-user: ann}}
          response: {on_error: {body: "{{action.error.body.why}}"}}
      /constant:
        get: &constant
          action: {type: forward, host: "URL", headers: {x-user: ann}}
          response: {on_result: {body: done}}
        put: *constant
      /underscored:
        get:
          action: {type: forward, host: "URL", headers: "{{request.headers |> put(x_user, ann)}}"}
      /nulled:
        variables: {user: {X-Debug: null}}
        get: &merging
          action:
            type: forward
            host: "URL"
            headers: "{{request.headers |> merge({{variables.user}})}}"
      /merged:
        variables: {user: {x-user: "{{security.authmethod}}"}}
        get: *merging
      /secret:
        get: {action: {type: forward, host: "URL", headers: {x-token: k7Qz91xW22}}}
      """;

  private static final String WHOLE_HOST =
      """
      id: whole
      realm_uri: shop
      versions:
        v1: {base_path: /, paths: {"/[...]": {get: {action: {type: forward, host: "URL"}}}}}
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
    String files = "/%s/[...]: {get: {action: {type: static}}}";
    proxy.load("id: files\nrealm_uri: shop", files.formatted("own-files"));
    proxy.load("id: far\nrealm_uri: shop\nhost: far.example", files.formatted("far-files"));
    proxy.load("id: other\nrealm_uri: other", files.formatted("other-files"));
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

  @ParameterizedTest
  @CsvSource({
    "GET /t/same, false, true",
    "GET /t/set, false, true",
    "GET /t/same-status, false, true",
    "PUT /t/status, false, true",
    "GET /t/excused, false, false",
    "GET /t/read, true, true",
    "GET /t/status, true, true",
    "HEAD /t/status, true, true",
    "GET /t/constant, true, true",
    "GET /t/labeled, true, false",
    "GET /t/own, true, false"
  })
  void theServiceIsAskedForAResponseThatTheSpecificationCanUse(
      String request, boolean isWhole, boolean keepsAccept) throws IOException {
    List<String> conditions = List.of("if-modified-since", "if-none-match", "if-range", "range");

    Map<String, String> headers =
        received(
            request,
            "Accept: text/html",
            "If-Modified-Since: Thu, 01 Jan 2026 00:00:00 GMT",
            "If-None-Match: \"a\"",
            "If-Range: \"a\"",
            "Range: bytes=0-1");

    assertThat(conditions.stream().filter(headers::containsKey))
        .isEqualTo(isWhole ? List.of() : conditions);
    assertThat(headers.containsKey("accept")).isEqualTo(keepsAccept);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/t/status", "/t/constant"})
  void aWriteKeepsItsPreconditions(String path) throws IOException {
    String[] conditions = {
      "If-Match: \"a\"", "If-None-Match: *", "If-Unmodified-Since: Thu, 01 Jan 2026 00:00:00 GMT"
    };

    assertThat(received("PUT " + path, conditions))
        .containsKeys("if-match", "if-none-match", "if-unmodified-since");
  }

  @ParameterizedTest
  @CsvSource({
    "/t/edited, x-user, ann",
    "/t/underscored, x_user, ann",
    "/t/merged, x-user, anonymous"
  })
  void aHeaderThatTheApiSetsArrivesInOneSpelling(String path, String name, String user)
      throws IOException {
    for (String claimed : List.of(user, "eve")) {
      Map<String, String> headers =
          received(
              "GET " + path, "X-User: " + claimed, "X_User: " + claimed, "x.user: eve", "a_b: 1");

      assertThat(headers).containsEntry(name, user).containsEntry("a_b", "1");
      assertThat(headers.keySet()).filteredOn(it -> it.matches("x.user")).containsExactly(name);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/t/edited", "/t/nulled"})
  void aHeaderThatTheApiRemovesArrivesInNoSpelling(String path) throws IOException {
    assertThat(received("GET " + path, "X_Debug: 1", "X-Debug: 1"))
        .doesNotContainKeys("x_debug", "x-debug");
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
  void aLocationAtTheRootDoesNotBecomeAnotherHost() throws IOException {
    try (ProxiedService root = new ProxiedService("/a: {get: {action: {type: static}}}")) {
      String url = root.service.url();
      root.node.joinAsRoot().call("starling.api.load", WHOLE_HOST.replace("URL", url)).join();

      assertThat(root.send("GET /a", "X-Location: " + url))
          .containsIgnoringCase("\r\nlocation: /\r\n");
      assertThat(root.send("GET /a", "X-Location: " + url + "//other.example"))
          .containsIgnoringCase("\r\nlocation: /.//other.example\r\n");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/web, /t/same/a, /web/done.html, /web/done.html",
    "/web, /t/same/a, /website, URL/website",
    "/, /t/same/a, /done.html?a=1, /done.html?a=1",
    "/, /t/same/a, /, /",
    "/, /t/report, /files/7.pdf, URL/files/7.pdf"
  })
  void aLocationLeadsToStaticFiles(
      String filesPath, String path, String sent, String received, @TempDir Path directory)
      throws IOException {
    String files = "[{path: %s, directory: '%s'}]".formatted(filesPath, directory);
    try (ProxiedService site = new ProxiedService(PATHS, files)) {
      String url = site.service.url();

      assertThat(site.send("GET " + path, "X-Location: " + url + sent))
          .containsIgnoringCase("\r\nlocation: " + received.replace("URL", url) + "\r\n");
    }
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
          /t/same/a URL URL
          /t/same/a URL//other.example URL//other.example
          /t/report URL/report?page=2 /t/report?page=2
          /t/report URL/report#top /t/report#top
          /t/report URL/own-files/7.pdf /t/own-files/7.pdf
          /t/report URL/files/7.pdf URL/files/7.pdf
          /t/report URL/far-files/7.pdf URL/far-files/7.pdf
          /t/report URL/other-files/7.pdf URL/other-files/7.pdf
          """)
  void aLocationAtTheServiceLeadsThroughTheGateway(String path, String sent, String received)
      throws IOException {
    String url = proxy.service.url();

    assertThat(proxy.send("GET " + path, "X-Location: " + sent.replace("URL", url)))
        .containsIgnoringCase("\r\nlocation: " + received.replace("URL", url) + "\r\n");
  }
}
