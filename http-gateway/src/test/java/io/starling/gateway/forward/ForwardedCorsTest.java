package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pages of other origins can read a service's responses. */
@Timeout(60)
@FullTier
class ForwardedCorsTest {

  private static final String PATHS =
      """
      /default/[...]: {get: {action: {type: forward, host: "URL"}}}
      /buffered/[...]:
        get:
          action: {type: forward, host: "URL"}
          response: {on_result: {body: {all: "{{action.result.body}}"}}}
      /opened/[...]:
        defaults: {headers: {access-control-allow-credentials: "true"}}
        get: {action: {type: forward, host: "URL"}}
      /own/[...]:
        get: {action: {type: forward, host: "URL", cors: service, headers: {x-tenant: a}}}
      /locked/[...]:
        security: {type: basic}
        post: {action: {type: forward, host: "URL"}}
        put:
          action:
            type: forward
            host: "URL"
            cors: service
            http_method: delete
            query_string: key=k7Qz91xW22
            headers: {x-token: k7Qz91xW22}
            body: text
            credentials: pass
            cookies: pass
          response: {on_result: {status_code: 201, body: "{{action.result.body.id}}"}}
      """;

  private static final String FRIEND = "http://friend.localhost";
  private static final String STRANGER = "http://stranger.localhost";
  private static final String ORIGIN = "access-control-allow-origin: ";
  private static final String CREDENTIALS = "access-control-allow-credentials: true";

  private static ProxiedService proxy;

  @BeforeAll
  static void start() throws IOException {
    UnrulyService service =
        UnrulyService.scripted(
            line -> {
              for (Asked asked = line.next(); asked != null; asked = line.next()) {
                line.send(
                    "HTTP/1.1 200 OK\r\n%sETag: private\r\nContent-Length: 7\r\n\r\nprivate"
                        .formatted(asked.target().contains("/plain") ? "" : corsFor(asked)));
              }
            });
    proxy = new ProxiedService(PATHS, service);
  }

  /** Like the middleware of Express, it allows credentials even if it refuses the origin. */
  private static String corsFor(Asked asked) {
    return (asked.header("origin").equals(FRIEND) ? ORIGIN + FRIEND + "\r\n" : "")
        + CREDENTIALS
        + "\r\nVary: Origin\r\n";
  }

  @AfterAll
  static void stop() throws IOException {
    proxy.close();
  }

  private static List<String> response(String request, String... headers) throws IOException {
    return proxy.send(request, headers).toLowerCase(Locale.ROOT).lines().toList();
  }

  private static List<String> preflight(String method, String path, String page)
      throws IOException {
    return response(
        "OPTIONS " + path,
        "Origin: " + page,
        "Access-Control-Request-Method: " + method,
        "Access-Control-Request-Headers: x-mine",
        "Authorization: Basic YTpi",
        "Cookie: s=1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/t/default/plain", "/t/default/cors", "/t/buffered/cors"})
  void whatOnlyTheGatewayOpensIsNotReadableWithALogin(String path) throws IOException {
    assertThat(response("GET " + path, "Origin: " + STRANGER))
        .contains(ORIGIN + STRANGER)
        .doesNotContain(CREDENTIALS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/t/default/cors", "/t/own/cors", "/t/opened/plain"})
  void theServiceOrTheSpecificationCanAllowALogin(String path) throws IOException {
    assertThat(response("GET " + path, "Origin: " + FRIEND)).contains(ORIGIN + FRIEND, CREDENTIALS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/t/own/plain", "/t/own/cors"})
  void aServiceThatDecidesCanRefuseAPage(String path) throws IOException {
    assertThat(response("GET " + path, "Origin: " + STRANGER))
        .contains("private")
        .noneMatch(line -> line.startsWith("access-control-"));
    assertThat(preflight("GET", path, STRANGER))
        .noneMatch(line -> line.startsWith("access-control-"));
  }

  @Test
  void aPreflightReachesTheServiceWithoutALoginOrASecret() throws IOException {
    assertThat(preflight("PUT", "/t/locked/cors", FRIEND))
        .contains("http/1.1 200 ok", ORIGIN + FRIEND, CREDENTIALS, "vary: origin")
        .noneMatch(line -> line.contains("private"));

    Asked asked = proxy.received();
    assertThat(asked.method() + " " + asked.target() + asked.body())
        .isEqualTo("OPTIONS /t/locked/cors");
    assertThat(asked.headers())
        .containsEntry("origin", FRIEND)
        .containsEntry("access-control-request-method", "PUT")
        .containsEntry("access-control-request-headers", "x-mine")
        .doesNotContainKeys("authorization", "cookie", "x-token");
  }

  @Test
  void thePreflightOfHeadFollowsGet() throws IOException {
    assertThat(preflight("HEAD", "/t/own/cors", FRIEND)).contains(CREDENTIALS);
  }

  @Test
  void theGatewayAnswersThePreflightOfAnotherOperation() throws IOException {
    assertThat(preflight("POST", "/t/locked/cors", STRANGER))
        .contains("http/1.1 204 no content", ORIGIN + STRANGER)
        .doesNotContain(CREDENTIALS);
  }

  @Test
  void aPreflightsHeadersOpenNoOtherMethod() throws IOException {
    assertThat(
            response(
                "PUT /t/locked/cors", "Origin: " + FRIEND, "Access-Control-Request-Method: PUT"))
        .contains("http/1.1 401 unauthorized", ORIGIN + FRIEND);
  }
}
