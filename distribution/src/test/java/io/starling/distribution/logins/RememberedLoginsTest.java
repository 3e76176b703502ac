package io.starling.distribution.logins;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.testing.QuickTier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a page can do with the login that the browser of its visitor remembers. */
@Timeout(60)
@QuickTier
class RememberedLoginsTest {

  private static final String SHOP = "Origin: https://shop.example";
  private static final String PARTNER = "Origin: https://partner.example";
  private static final String ANN = "Authorization: " + HttpApi.basic("ann", "open sesame");
  private static final String INITIALIZE =
      """
      {"jsonrpc": "2.0", "id": 1, "method": "initialize",
       "params": {"protocolVersion": "2025-11-25", "capabilities": {}}}
      """;

  @TempDir private static Path directory;
  private static TestNode node;
  private static String root;

  @BeforeAll
  static void start() throws IOException {
    Path specification = directory.resolve("api.json");
    Files.writeString(
        specification,
        """
        {"id": "home", "realm_uri": "com.home", "versions": {"1": {"base_path": "/", "paths": {
          "/who": {"security": {"type": "basic"},
                   "get": {"action": {"type": "static", "body": "{{security.authid}}"},
                           "response": {"on_result": {"body": "{{action.result.body}}"}}}},
          "/key": {"security": {"type": "api_key", "header_name": "X-Key"},
                   "get": {"action": {"type": "static", "body": "{{security.authid}}"},
                           "response": {"on_result": {"body": "{{action.result.body}}"}}}}}}}}
        """);
    node =
        TestNode.start(
            directory,
            """
              named: {type: http, bind: "127.0.0.1:0", origins: ["https://partner.example"]}
              office: {type: admin-http, bind: "127.0.0.1:0", origins: ["https://partner.example"]}
            gateway: {specifications: ["%s"]}
            realms:
              - uri: com.home
                authmethods: [anonymous, password, wampcra, ticket]
                users: [{username: ann, password: open sesame}]
                sources:
                  - {usernames: [anonymous], authmethod: anonymous}
                  - {usernames: all, authmethod: password}
                  - {usernames: all, authmethod: wampcra}
                  - {usernames: all, authmethod: ticket}
                grants:
                  - {permissions: [wamp.call], roles: all, uri: starling.ticket.issue}
                  - {permissions: [starling.issue], roles: all, uri: starling.ticket.scope.local}
            """
                .formatted(specification));
    root =
        "Authorization: "
            + HttpApi.basic("bootstrap", Objects.requireNonNull(node.node().bootstrapToken()));
    assertThat(
            send(
                    "admin-http",
                    "POST",
                    "/realms/starling.master/users",
                    "{\"username\": \"root\", \"password\": \"secret\", \"groups\":"
                        + " [\"administrators\"]}",
                    root,
                    "Content-Type: application/json")
                .statusCode())
        .isEqualTo(201);
    root = "Authorization: " + HttpApi.basic("root", "secret");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static HttpResponse<String> send(
      String listener, String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + address(listener) + path))
            .method(method, BodyPublishers.ofString(body));
    for (String header : headers) {
      String[] parts = header.split(": ", 2);
      request.header(parts[0], parts[1]);
    }
    return HttpAdmin.send(request.build());
  }

  private static String address(String listener) {
    return node.node().listeners().get(listener).getFirst();
  }

  private static String told(String listener, String path, String... headers) {
    HttpResponse<String> answer = send(listener, "GET", path, "", headers);
    return answer.statusCode() + " " + answer.body().strip();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SHOP,
        "Origin: null",
        "Origin: http://localhost:3000",
        "Sec-Fetch-Site: cross-site",
        "Sec-Fetch-Site: same-site"
      })
  void aForeignPageCannotAdminister(String page) {
    for (String method : List.of("GET", "POST", "PUT", "DELETE")) {
      HttpResponse<String> answer = send("admin-http", method, "/realms/com.home", "", root, page);

      assertThat(answer.statusCode()).as(method).isEqualTo(403);
      assertThat(answer.headers().firstValue("Content-Type")).contains("application/json");
      assertThat(answer.body()).contains("\"origin_not_allowed\"", "the listener's origins");
    }
    assertThat(send("admin-http", "POST", "/v1.0/reload", "", root, page).statusCode())
        .isEqualTo(403);
    assertThat(told("admin-http", "/ready", page)).isEqualTo("200 ready");
  }

  @Test
  void programsAndTheNodesOwnPagesAdminister() {
    String own = "Origin: http://" + address("admin-http");
    String realm = "/realms/com.home";
    assertThat(told("admin-http", realm, root)).startsWith("200 ");
    assertThat(told("admin-http", realm, root, own)).startsWith("200 ");
    assertThat(told("admin-http", realm, root, "Sec-Fetch-Site: none")).startsWith("200 ");
    assertThat(told("admin-http", realm, root, "Sec-Fetch-Site: same-origin", SHOP))
        .as("by a proxy that changes Host")
        .startsWith("200 ");
    assertThat(told("office", realm, root, PARTNER)).startsWith("200 ");
    assertThat(told("office", realm, root, SHOP)).startsWith("403 ");
  }

  @Test
  void refusedPagesAreCounted() {
    told("admin-http", "/realms", root, SHOP);
    assertThat(told("admin-http", "/metrics"))
        .containsPattern("starling_http_pages_refused_total [1-9]");
  }

  @ParameterizedTest
  @ValueSource(strings = {SHOP, "Origin: http://localhost:3000", "Sec-Fetch-Site: cross-site"})
  void aRememberedPasswordIsNoneForAForeignPage(String page) {
    HttpResponse<String> answer = send("http", "GET", "/who", "", ANN, page);

    assertThat(answer.statusCode()).isEqualTo(401);
    assertThat(answer.headers().firstValue("WWW-Authenticate"))
        .hasValueSatisfying(challenge -> assertThat(challenge).startsWith("Basic "));
    assertThat(answer.body()).contains("\"authentication_required\"", "with a token");
    assertThat(send("http", "POST", "/mcp/com.home", INITIALIZE, ANN, page).statusCode())
        .as("nor is it run as that of somebody else")
        .isEqualTo(401);
  }

  @Test
  void aPageThatIsNamedUsesThePasswordAndSoDoPrograms() {
    assertThat(told("http", "/who", ANN)).isEqualTo("200 \"ann\"");
    assertThat(told("http", "/who", ANN, "Origin: http://" + address("http")))
        .isEqualTo("200 \"ann\"");
    assertThat(told("named", "/who", ANN, PARTNER)).isEqualTo("200 \"ann\"");
  }

  @Test
  void whoFollowsALinkLogsIn() {
    String[] link = {
      "Sec-Fetch-Site: cross-site", "Sec-Fetch-Mode: navigate", "Sec-Fetch-Dest: document"
    };
    assertThat(told("http", "/who", ANN, link[0], link[1], link[2])).isEqualTo("200 \"ann\"");
    assertThat(told("admin-http", "/realms/com.home", root, link[0], link[1], link[2]))
        .startsWith("200 ");
  }

  @Test
  void aTokenThatAScriptAddsIsTaken() {
    String ticket = node.ticket("com.home", "ann", "open sesame");

    assertThat(told("http", "/key", "X-Key: " + ticket, SHOP)).isEqualTo("200 \"ann\"");
    assertThat(
            send(
                    "http",
                    "POST",
                    "/mcp/com.home",
                    INITIALIZE,
                    "Authorization: Bearer " + ticket,
                    "Accept: application/json, text/event-stream",
                    SHOP)
                .statusCode())
        .isEqualTo(200);
  }
}
