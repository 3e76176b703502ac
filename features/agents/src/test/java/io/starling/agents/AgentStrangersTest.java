package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An agent whose calls go on beside strangers that want much of the node. */
@Timeout(120)
class AgentStrangersTest {

  private static final int CALLS = 50;

  private static final String REALMS =
      """
      realms:
        - {uri: com.shop, security_enabled: false}
        - {uri: com.other, security_enabled: false}
      """;

  /** What others write of their procedures, and what agents give them. */
  private static final Map<String, Map<String, ?>> SLOW =
      Map.of(
          "pattern",
          schema("{'pattern': '^(a+)+$'}"),
          "names",
          schema("{'propertyNames': {'pattern': '^(a|a?)+$'}}"),
          "itself",
          schema("{'$ref': '#/properties/a'}"),
          "twice",
          schema("{'allOf': [{'$ref': '#/properties/a'}, {'$ref': '#/properties/a'}]}"),
          "items",
          schema("{'uniqueItems': true, 'items': {'anyOf': [{'pattern': 'a+a+a+b'}, {}]}}"));

  private SmallNode node;
  private HttpApi http;

  private static Map<String, ?> schema(String ofArgument) {
    return Map.of(
        "arguments",
        Map.of(
            "properties",
            Map.of("a", Map.copyOf((Map<?, ?>) Json.read(ofArgument.replace('\'', '"'))))));
  }

  @BeforeEach
  void start() {
    node = AgentNode.start(REALMS);
    http = new HttpApi(node.listeners());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void register(String realm, Map<String, ? extends Map<String, ?>> procedures) {
    WampClient service = node.join(realm, Authentication.anonymous());
    procedures.forEach(
        (name, description) -> {
          service.register("com." + name, call -> "done").join();
          service.call("starling.procedure.set_description", "com." + name, description).join();
        });
  }

  private HttpResponse<String> ask(
      String realm, String session, String method, Map<String, ?> params) {
    return http.send(
        "POST",
        "/mcp/" + realm,
        Json.write(Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params)),
        "MCP-Protocol-Version",
        "2025-11-25",
        "Accept",
        "application/json, text/event-stream",
        "Mcp-Session-Id",
        session);
  }

  private String begin(String realm) {
    return ask(realm, "none", "initialize", Map.of("capabilities", Map.of()))
        .headers()
        .firstValue("Mcp-Session-Id")
        .orElseThrow();
  }

  private String call(String realm, String session, String tool, Object argument) {
    return ask(
            realm,
            session,
            "tools/call",
            Map.of("name", "com_" + tool, "arguments", Map.of("a", argument)))
        .body();
  }

  /** Makes the calls of an agent while strangers do something over and over. */
  private void callBeside(List<Runnable> strangers) throws Exception {
    register("com.shop", Map.of("find", schema("{'pattern': '^[a-z]+$'}")));
    String session = begin("com.shop");
    AtomicBoolean isOver = new AtomicBoolean();
    AtomicInteger done = new AtomicInteger();
    CountDownLatch begun = new CountDownLatch(strangers.size());
    List<Future<?>> ends = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Runnable stranger : strangers) {
        ends.add(
            threads.submit(
                () -> {
                  begun.countDown();
                  while (!isOver.get()) {
                    stranger.run();
                    done.incrementAndGet();
                  }
                }));
      }
      begun.await();

      for (int call = 0; call < CALLS; call++) {
        assertThat(call("com.shop", session, "find", "shoes")).contains("done");
      }

      isOver.set(true);
    }
    assertThat(done).hasPositiveValue();
    for (Future<?> end : ends) {
      end.get();
    }
  }

  @Test
  @FullTier
  void itsCallsGoOnWhileOthersHaveSlowSchemasChecked() throws Exception {
    register("com.other", SLOW);
    String session = begin("com.other");
    String text = "a".repeat(40_000) + "!";
    Object several = List.of(text, text + "b", text + "c");

    callBeside(
        SLOW.keySet().stream()
            .<Runnable>map(
                tool ->
                    () -> {
                      Object argument =
                          switch (tool) {
                            case "names" -> Map.of(text, 1);
                            case "items" -> several;
                            default -> text;
                          };
                      assertThat(call("com.other", session, tool, argument))
                          .containsAnyOf("done", "are invalid");
                    })
            .toList());
  }

  @Test
  @FullTier
  void itsCallsGoOnWhileOthersWatchLongUris() throws Exception {
    List<Runnable> strangers = new ArrayList<>();
    AtomicInteger number = new AtomicInteger();
    String uri = "shop://" + "x".repeat(9_000_000);
    for (int stranger = 0; stranger < 3; stranger++) {
      String session = begin("com.other");
      strangers.add(
          () ->
              assertThat(
                      ask(
                              "com.other",
                              session,
                              "resources/subscribe",
                              Map.of("uri", uri + number.incrementAndGet()))
                          .body())
                  .containsAnyOf("result", "agents.watched-size"));
    }

    callBeside(strangers);
  }
}
