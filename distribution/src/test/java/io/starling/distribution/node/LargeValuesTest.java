package io.starling.distribution.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Empty objects take fifty times the octets that they come in. Whoever sends many of them, wherever
 * a node reads values itself, gets an error that names the limit, and a client beside goes on.
 */
@Timeout(120)
@FullTier
class LargeValuesTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [wampcra, anonymous]
          users: [{username: keeper, password: let me in, groups: [keepers]}]
          groups: [{name: keepers}]
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: anonymous, authmethod: anonymous}
          grants:
            - {permissions: [wamp.call], roles: [keepers], uri: starling., match: prefix}
            - {permissions: [wamp.call, wamp.register], roles: all, uri: com.shop., match: prefix}
      gateway: {forward: {allow: [127.0.0.0/8]}}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "shop", "realm_uri": "com.market", "versions": {"1.0": {"base_path": "/", "paths": {
         "/static": {"post": {
           "action": {"type": "static", "body": {"length": "{{request.body |> length}}"}},
           "response": {"on_result": {"body": "{{action.result.body}}"}}}},
         "/call": {"post": {
           "action": {"type": "wamp_call", "procedure": "com.shop.count",
                      "args": ["{{request.body}}"]},
           "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}},
         "/many": {"post": {
           "action": {"type": "wamp_call", "procedure": "com.shop.many"},
           "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}},
         "/service": {"post": {
           "action": {"type": "forward", "host": "http://127.0.0.1:PORT", "path": "/many"},
           "response": {"on_result": {"body": {"told": "{{action.result.body}}"}}}}},
         "/repeated": {"post": {
           "action": {"type": "static", "body": [REPEATED]},
           "response": {"on_result": {"body": "{{action.result.body}}"}}}}}}}}
      """;

  private static final String MANY = "[{}" + ",{}".repeat(300_000) + "]";
  private static final String TOO_MANY = "limits.values-per-request";

  @TempDir private Path directory;
  private HttpServer service;
  private TestNode node;
  private HttpApi api;
  private WampClient keeper;

  @BeforeEach
  void start() throws IOException {
    service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext("/many", LargeValuesTest::answerMany);
    service.start();
    node =
        TestNode.start(
            directory, REALMS, "limits.values-size=16MiB", "limits.values-per-request=8MiB");
    api = new HttpApi(node.node().listeners());
    keeper = node.join("com.market", Authentication.wampCra("keeper", "let me in"));
    keeper.register("com.shop.count", call -> ((List<?>) call.args().getFirst()).size()).join();
    keeper
        .register("com.shop.many", call -> List.of(Collections.nCopies(300_000, Map.of())))
        .join();
    String repeated = String.join(",", Collections.nCopies(100, "\"{{request.body}}\""));
    keeper
        .call(
            "starling.api.load",
            SPECIFICATION
                .replace("PORT", String.valueOf(service.getAddress().getPort()))
                .replace("REPEATED", repeated))
        .join();
  }

  @AfterEach
  void stop() {
    node.close();
    service.stop(0);
  }

  private static void answerMany(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, MANY.length());
    exchange.getResponseBody().write(MANY.getBytes(UTF_8));
    exchange.close();
  }

  /** Has a client call while something is done, and sees to it that its calls go on. */
  private void besideAnHonestClient(Runnable load) throws InterruptedException {
    AtomicInteger answered = new AtomicInteger();
    WampClient honest = node.join("com.market", Authentication.wampCra("keeper", "let me in"));
    Thread calls =
        Thread.startVirtualThread(
            () -> {
              while (!Thread.currentThread().isInterrupted()) {
                honest.call("com.shop.count", List.of(1, 2)).join();
                answered.incrementAndGet();
              }
            });
    load.run();
    int before = answered.get();
    await().until(() -> answered.get() > before + 10);
    assertThat(api.told("POST", "/call", "[1, 2, 3]")).isEqualTo("200 3");
    calls.interrupt();
    calls.join();
    await().until(() -> values().equals("starling_values_bytes 0.0"));
  }

  private String values() {
    HttpAdmin anybody = HttpAdmin.basic(node.node().listeners(), null, "", "").with(null);
    return anybody
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("starling_values_bytes"))
        .findFirst()
        .orElse("");
  }

  @Test
  void bodiesAndAnswersOfApis() throws InterruptedException {
    besideAnHonestClient(
        () -> {
          for (String path : List.of("/static", "/call")) {
            assertThat(api.told("POST", path, MANY)).startsWith("413 ").contains(TOO_MANY);
          }
          for (String path : List.of("/service", "/many")) {
            assertThat(api.told("POST", path, "1")).startsWith("413 ").contains(TOO_MANY);
          }
        });
  }

  @Test
  void administrationAndAgents() throws InterruptedException {
    besideAnHonestClient(
        () -> {
          HttpAdmin http =
              HttpAdmin.basic(node.node().listeners(), "com.market", "keeper", "let me in");
          assertThat(http.tells("POST", "/realms", "{\"uri\":" + MANY + "}"))
              .startsWith("413 ")
              .contains(TOO_MANY);
          assertThat(
                  TestNode.outcome(
                      keeper, "starling.api.load", Collections.nCopies(300_000, Map.of())))
              .startsWith("wamp.error.payload_size_exceeded")
              .contains(TOO_MANY);
          HttpResponse<String> agent =
              api.send(
                  "POST",
                  "/mcp/com.market",
                  "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"ping\",\"params\":{\"a\":"
                      + MANY
                      + "}}",
                  "Authorization",
                  HttpApi.basic("keeper", "let me in"));
          assertThat(agent.statusCode()).isEqualTo(413);
          assertThat(agent.body()).contains(TOO_MANY);
        });
  }

  @Test
  void usualRecordsGoThrough() {
    String record = "{\"id\": 12345, \"name\": \"a usual name\", \"tags\": [\"one\", \"two\"]}";
    String records = "[" + String.join(",", Collections.nCopies(8_000, record)) + "]";
    assertThat(api.told("POST", "/static", records)).isEqualTo("200 {\"length\":8000}");
    assertThat(api.told("POST", "/call", records)).isEqualTo("200 8000");
  }

  @Test
  void whatMakesMuchOfLittleIsDoneAsWell() {
    String text = "x".repeat(20_000);
    HttpResponse<String> answer = api.send("POST", "/repeated", "\"" + text + "\"");
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.body()).hasSize(100 * (text.length() + 3) + 1);
    assertThat(api.told("POST", "/repeated", "\"" + "x".repeat(200_000) + "\""))
        .startsWith("413 ")
        .contains(TOO_MANY);
  }
}
