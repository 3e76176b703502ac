package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpSettings.Strangers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Agents that are web pages, of this machine and of strangers. */
@Timeout(60)
@FullTier
class AgentPagesTest {

  private static final String SHOP = "https://shop.example";
  private static final String OTHER = "https://other.example";
  private static final String MINE = "http://localhost:3000";
  private static final String ENDPOINT = "/mcp/com.home";
  private static final String METADATA = "/.well-known/oauth-protected-resource" + ENDPOINT;
  private static final String ANN = HttpApi.basic("ann", "open sesame");

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static SmallNode node;

  @BeforeAll
  static void start() {
    node =
        AgentNode.start(
            """
            realms:
              - uri: com.home
                authmethods: [anonymous, password, wampcra, ticket]
                users: [{username: ann, password: open sesame}]
                sources:
                  - {usernames: [anonymous], authmethod: anonymous}
                  - {usernames: all, authmethod: password}
                  - {usernames: all, authmethod: ticket}
                  - {usernames: all, authmethod: wampcra}
                grants:
                  - {permissions: [wamp.call], roles: all, uri: starling.ticket.issue}
                  - {permissions: [starling.issue], roles: all, uri: starling.ticket.scope.local}
            """);
    node.open(
        "named",
        listener -> listener.withHttp(listener.http().withPages(List.of(SHOP), Strangers.CHOSEN)));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static HttpResponse<String> send(
      String listener, HttpRequest.Builder request, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://" + node.listeners().get(listener).getFirst() + path);
    return CLIENT.send(request.uri(uri).build(), BodyHandlers.ofString());
  }

  /** What a browser asks before it sends the request of a script. */
  private static HttpResponse<String> preflight(
      String listener, String page, String path, String method)
      throws IOException, InterruptedException {
    return send(
        listener,
        HttpRequest.newBuilder()
            .method("OPTIONS", BodyPublishers.noBody())
            .header("Origin", page)
            .header("Access-Control-Request-Method", method)
            .header("Access-Control-Request-Headers", "authorization, mcp-protocol-version"),
        path);
  }

  private static HttpResponse<String> ask(String listener, String page, String... login)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .POST(
                BodyPublishers.ofString(
                    """
                    {"jsonrpc": "2.0", "id": 1, "method": "initialize",
                     "params": {"protocolVersion": "2025-11-25", "capabilities": {}}}
                    """))
            .header("Origin", page)
            .header("Accept", "application/json, text/event-stream");
    for (String each : login) {
      request.header("Authorization", each);
    }
    return send(listener, request, ENDPOINT);
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("none");
  }

  @Test
  void anEmptyAuthorizationHeaderIsNoLogin() throws IOException, InterruptedException {
    assertThat(ask("named", SHOP, "").statusCode()).isEqualTo(200);
  }

  @Test
  void aPreflightNeedsNoLogin() throws Exception {
    for (String path : List.of(ENDPOINT, METADATA)) {
      String method = path.equals(ENDPOINT) ? "POST" : "GET";

      HttpResponse<String> answer = preflight("http", SHOP, path, method);

      assertThat(answer.statusCode()).isEqualTo(204);
      assertThat(header(answer, "Access-Control-Allow-Origin")).isEqualTo(SHOP);
      assertThat(header(answer, "Access-Control-Allow-Methods")).contains(method);
      assertThat(header(answer, "Access-Control-Allow-Headers"))
          .contains("authorization", "mcp-protocol-version");
      assertThat(header(answer, "Access-Control-Allow-Credentials")).isEqualTo("none");
    }
  }

  @Test
  void thePageOfAStrangerHasToLogIn() throws Exception {
    HttpResponse<String> refused = ask("http", SHOP);

    assertThat(refused.statusCode()).isEqualTo(401);
    assertThat(header(refused, "WWW-Authenticate")).contains(METADATA);
    assertThat(header(refused, "Access-Control-Allow-Origin")).isEqualTo(SHOP);
    assertThat(header(refused, "Access-Control-Expose-Headers")).contains("www-authenticate");

    String ticket = node.ticket("com.home", "ann", "open sesame");
    HttpResponse<String> admitted = ask("http", SHOP, "Bearer " + ticket);

    assertThat(admitted.statusCode()).isEqualTo(200);
    assertThat(header(admitted, "Mcp-Session-Id")).isNotEqualTo("none");
    assertThat(header(admitted, "Access-Control-Expose-Headers")).contains("mcp-session-id");
    assertThat(ask("http", MINE).statusCode()).as("a page of this machine").isEqualTo(200);
    assertThat(ask("http", SHOP, ANN).statusCode())
        .as("its browser may have added the password")
        .isEqualTo(401);
  }

  @Test
  void aPageThatTheListenerDoesNotNameGetsNothing() throws Exception {
    for (HttpResponse<String> answer :
        List.of(
            preflight("named", OTHER, ENDPOINT, "POST"),
            ask("named", OTHER),
            ask("named", OTHER, ANN))) {
      assertThat(answer.statusCode()).isEqualTo(403);
      assertThat(header(answer, "Access-Control-Allow-Origin")).isEqualTo("none");
    }
    assertThat(ask("named", SHOP, ANN).statusCode()).isEqualTo(200);
  }
}
