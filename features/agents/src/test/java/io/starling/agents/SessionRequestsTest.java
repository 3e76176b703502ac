package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Agents that speak a version of the protocol with sessions. */
@Timeout(60)
@FullTier
class SessionRequestsTest {

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static final String REALMS =
      """
      realms:
        - uri: com.open
          authmethods: [anonymous]
          sources: [{usernames: anonymous, authmethod: anonymous}]
          grants:
            - {permissions: [wamp.publish, wamp.subscribe, wamp.register, wamp.call],
               roles: [anonymous], uri: com., match: prefix}
            - {permissions: [wamp.call], roles: [anonymous], uri: starling., match: prefix}
      """;

  private SmallNode node;

  @BeforeEach
  void start() {
    start("");
  }

  private void start(String settings) {
    node = AgentNode.start(REALMS + settings);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private HttpRequest.Builder request() {
    return HttpRequest.newBuilder(
            URI.create("http://" + node.listeners().get("http").getFirst() + "/mcp/com.open"))
        .header("MCP-Protocol-Version", "2025-11-25")
        .header("Accept", "application/json, text/event-stream");
  }

  private String begin() throws IOException, InterruptedException {
    HttpRequest initialize =
        request()
            .POST(
                BodyPublishers.ofString(
                    """
                    {"jsonrpc": "2.0", "id": 1, "method": "initialize",
                     "params": {"protocolVersion": "2025-11-25", "capabilities": {}}}
                    """))
            .build();
    return CLIENT
        .send(initialize, BodyHandlers.discarding())
        .headers()
        .firstValue("Mcp-Session-Id")
        .orElseThrow();
  }

  private String ask(String session, String method, String params)
      throws IOException, InterruptedException {
    HttpRequest question =
        request()
            .header("Mcp-Session-Id", session)
            .POST(
                BodyPublishers.ofString(
                    "{\"jsonrpc\": \"2.0\", \"id\": 2, \"method\": \"%s\", \"params\": %s}"
                        .formatted(method, params)))
            .build();
    return CLIENT.send(question, BodyHandlers.ofString()).body();
  }

  private InputStream listen(String session) throws IOException, InterruptedException {
    HttpResponse<InputStream> answer =
        CLIENT.send(
            request().header("Mcp-Session-Id", session).build(), BodyHandlers.ofInputStream());
    assertThat(answer.statusCode()).isEqualTo(200);
    return answer.body();
  }

  private boolean areListening(int agents) {
    return node.measured("starling.agents.listening", Map.of()) == agents;
  }

  private double refused(String limit) {
    return node.measured("starling.agents.limits.reached", Map.of("limit", limit));
  }

  @Test
  void aStreamEndsWithItsConnectionOrWhenAnotherOneTakesItOver() throws Exception {
    String session = begin();
    InputStream first = listen(session);
    await().until(() -> areListening(1));

    InputStream second = listen(session);

    first.readAllBytes(); // To its end.
    await().until(() -> areListening(1));

    second.close();

    await().until(() -> areListening(0));
  }

  @Test
  void whoComesBackForForgottenEventsKeepsTheirSession() throws Exception {
    String session = begin();
    ask(session, "resources/subscribe", "{\"uri\": \"wamp://com.open/com.news\"}");
    HttpRequest.Builder again = request().header("Mcp-Session-Id", session);

    HttpRequest answer = again.copy().header("Last-Event-ID", "s9-1").build();
    assertThat(CLIENT.send(answer, BodyHandlers.ofString()).statusCode()).isEqualTo(400);
    HttpRequest news = again.copy().header("Last-Event-ID", "news-7").build();
    try (BufferedReader stream =
        new BufferedReader(
            new InputStreamReader(
                CLIENT.send(news, BodyHandlers.ofInputStream()).body(), StandardCharsets.UTF_8))) {
      awaitLine(stream, "wamp://com.open/com.news"); // Behind the lists, which may have changed.
    }
    assertThat(ask(session, "tools/list", "{}")).contains("result");
  }

  @Test
  void errorsHaveTheCodesOfTheirVersion() throws Exception {
    String session = begin();

    assertThat(ask(session, "resources/read", "{\"uri\": \"wamp://com.open/none\"}"))
        .contains("-32002", "wamp://com.open/none");
    assertThat(ask(session, "logging/setLevel", "{\"level\": \"loud\"}"))
        .contains("-32602", "warning");
    assertThat(ask(session, "tools/call", "{\"name\": \"none\"}")).contains("-32602");
    assertThat(node.measured("starling.agents.errors", Map.of("method", "tools/call")))
        .isEqualTo(1);
  }

  @Test
  void whoSaysNothingOfThemselvesKeepsTheirSessionWhenTheyAreLookedAtAgain() throws Exception {
    node.close();
    start("gateway: {login-life: 1s}");
    String session = begin();
    assertThat(ask(session, "tools/list", "{}")).contains("result");

    await().until(() -> node.sessions() == 0);

    assertThat(ask(session, "tools/list", "{}")).contains("result");
  }

  @Test
  void whatIsRefusedNamesItsKeyAndIsCounted() throws Exception {
    node.close();
    start("agents: {watched: 1, capabilities-size: 256}");
    String session = begin();

    assertThat(ask(session, "resources/subscribe", "{\"uri\": \"shop://1\"}")).contains("result");
    assertThat(ask(session, "resources/subscribe", "{\"uri\": \"shop://1\"}")).contains("result");
    assertThat(ask(session, "resources/subscribe", "{\"uri\": \"shop://2\"}"))
        .contains("-32602", "agents.watched");
    assertThat(
            ask(
                session,
                "initialize",
                "{\"capabilities\": {\"experimental\": {\"%s\": {}}}}".formatted("a".repeat(256))))
        .contains("-32602", "agents.capabilities-size");
    assertThat(refused("watched")).isEqualTo(1);
    assertThat(refused("capabilities_size")).isEqualTo(1);
  }

  @Test
  void aRefusalBehindProgressIsFetchedAgain() throws Exception {
    node.close();
    start("limits: {values-per-request: 64KiB}");
    WampClient service = node.join("com.open", Authentication.anonymous());
    service
        .register(
            "com.many",
            call -> {
              call.progress("soon");
              return List.of(Collections.nCopies(10_000, Map.of()));
            })
        .join();
    service.call("starling.procedure.set_description", "com.many", Map.of()).join();
    String session = begin();

    String told =
        ask(session, "tools/call", "{\"name\": \"com_many\", \"_meta\": {\"progressToken\": 1}}");

    assertThat(told).contains("id: s1-1", "soon", "id: s1-2", "limits.values-per-request");
    HttpRequest again =
        request().header("Mcp-Session-Id", session).header("Last-Event-ID", "s1-1").build();
    assertThat(CLIENT.send(again, BodyHandlers.ofString()).body())
        .contains("id: s1-2", "limits.values-per-request");
  }

  private static void awaitLine(BufferedReader stream, String part) throws IOException {
    String line = stream.readLine();
    while (line != null && !line.contains(part)) {
      line = stream.readLine();
    }
    assertThat(line).contains(part);
  }

  @Test
  void noEventIsMissedFromTheMomentThatAResourceIsWatched() throws Exception {
    WampClient service = node.join("com.open", Authentication.anonymous());
    service
        .call(
            "starling.tool.load",
            List.of(Map.of("topic", "com.news.1"), Map.of("topic", "com.news.2")))
        .join();
    String session = begin();
    try (BufferedReader stream =
        new BufferedReader(new InputStreamReader(listen(session), StandardCharsets.UTF_8))) {
      for (int topic = 1; topic <= 2; topic++) {
        String uri = "wamp://com.open/com.news." + topic;
        ask(session, "resources/subscribe", "{\"uri\": \"" + uri + "\"}");

        service.publish("com.news." + topic, "open").join();

        awaitLine(stream, uri);
      }
    }
  }

  @Test
  void whoWatchesABusyTopicIsToldOfOtherTools() throws Exception {
    WampClient service = node.join("com.open", Authentication.anonymous());
    service.call("starling.tool.load", Map.of("topic", "com.news")).join();
    String session = begin();
    ask(session, "resources/subscribe", "{\"uri\": \"wamp://com.open/com.news\"}");
    PublishRequest more = PublishRequest.to("com.news").withArgs("more").withAcknowledge();
    AtomicBoolean isOver = new AtomicBoolean();
    try (BufferedReader stream =
        new BufferedReader(new InputStreamReader(listen(session), StandardCharsets.UTF_8))) {
      Thread publisher =
          Thread.startVirtualThread(
              () -> {
                while (!isOver.get()) {
                  service.publish(more).join();
                }
              });
      awaitLine(stream, "resources/updated");

      service.call("starling.tool.load", Map.of("topic", "com.other")).join();

      awaitLine(stream, "resources/list_changed");
      isOver.set(true);
      publisher.join();
    }
  }
}
