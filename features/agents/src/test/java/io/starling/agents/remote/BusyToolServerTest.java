package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.agents.AgentNode;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server of tools that says that it tells of changes, and refuses questions now and then. */
@Timeout(120)
@FullTier
class BusyToolServerTest {

  private static final Page TOOLS =
      page(
          Map.of("tools", List.of(Map.of("name", "dig", "inputSchema", Map.of("type", "object")))));

  /** So many lists take longer than the first pauses between two streams. */
  private static final int MANY = 50;

  private volatile Page stream = new Page(405, "text/plain", "");
  private volatile Page list = TOOLS;
  private UnrulyService server;
  private SmallNode node;
  private WampClient client;

  @BeforeEach
  void start() throws IOException {
    server = UnrulyService.of(this::answer);
  }

  private void startNode() {
    node =
        AgentNode.start(
            """
            realms: [{uri: com.shop, security_enabled: false}]
            agents: {servers: {far: {url: "%s", realm: com.shop, refresh: 20ms}}}
            """
                .formatted(server.url()));
    client = node.join("com.shop", Authentication.anonymous());
    eventually(() -> procedures().contains("mcp.far.dig"));
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
    server.close();
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(60)).until(condition);
  }

  private Page answer(Asked asked) {
    if (asked.method().equals("GET")) {
      return stream;
    }
    Map<?, ?> request = (Map<?, ?>) Json.read(asked.body());
    Page page =
        switch (String.valueOf(request.get("method"))) {
          case "initialize" ->
              page(
                  Map.of(
                      "protocolVersion",
                      "2025-06-18",
                      "capabilities",
                      Map.of("tools", Map.of("listChanged", true))));
          case "tools/list" -> list;
          case "notifications/initialized" -> new Page(202, "text/plain", "");
          default -> new Page(400, "text/plain", "unknown");
        };
    return new Page(
        page.status(), page.type(), page.body().replace("ID", String.valueOf(request.get("id"))));
  }

  private static Page page(Map<String, ?> result) {
    return Page.json("{\"jsonrpc\": \"2.0\", \"id\": ID, \"result\": " + Json.write(result) + "}");
  }

  private String procedures() {
    return String.valueOf(client.call("starling.procedure.list").join().value());
  }

  private long asked(String what) {
    return server.asked().stream()
        .filter(it -> it.method().equals(what) || it.body().contains("\"" + what + "\""))
        .count();
  }

  /** How often the list was asked for since this was called. */
  private void lists(int more) {
    long before = asked("tools/list");
    eventually(() -> asked("tools/list") >= before + more);
  }

  @ParameterizedTest
  @ValueSource(ints = {405, 404, 400, 501})
  void aServerWithoutAStreamIsNotAskedForItAgain(int status) {
    stream = new Page(status, "text/plain", "");
    startNode();
    lists(MANY);
    assertThat(asked("GET")).isEqualTo(1);
  }

  @Test
  void aServerSaysWhenToComeBackForItsStream() {
    stream = new Page(200, "text/event-stream", "retry: 900000\n\n");
    startNode();
    lists(MANY);
    assertThat(asked("GET")).isEqualTo(1);
  }

  @Test
  void aStreamThatHasEndedIsAskedForAgain() {
    stream = new Page(200, "text/event-stream", ": nothing to tell\n\n");
    startNode();
    eventually(() -> asked("GET") >= 3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "429 slow down",
        "503 busy",
        "500 failed",
        "404 nothing here",
        "200 {\"jsonrpc\": \"2.0\", \"id\": ID, \"error\": {\"code\": -32000, \"message\":"
            + " \"no\"}}",
        "200 {\"jsonrpc\": \"2.0\", \"id\": ID, \"result\": {}}",
        "200 {\"jsonrpc\": \"2.0\", \"id\": ID, \"result\": {\"tools\": null}}"
      })
  void toolsStayWhenAQuestionIsRefused(String answer) {
    startNode();
    list =
        new Page(Integer.parseInt(answer.substring(0, 3)), "application/json", answer.substring(4));
    lists(2);
    assertThat(procedures()).contains("mcp.far.dig");
  }

  @Test
  void toolsComeBackWithoutTheirServer() {
    startNode();
    list = new Page(503, "text/plain", "busy");
    lists(1);
    client.call("wamp.session.kill_all").join();
    lists(1);
    eventually(() -> procedures().contains("mcp.far.dig"));
  }
}
