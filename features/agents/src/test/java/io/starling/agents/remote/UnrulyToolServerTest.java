package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.agents.AgentNode;
import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.Manner;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server of tools that misbehaves. */
@Timeout(120)
@FullTier
class UnrulyToolServerTest {

  private UnrulyService server;
  private SmallNode node;
  private WampClient client;

  @BeforeEach
  void start() throws IOException {
    server = UnrulyService.of(UnrulyToolServerTest::answer);
    node =
        AgentNode.start(
            """
            realms:
              - uri: com.shop
                authmethods: [wampcra]
                groups: [{name: staff}]
                users: [{username: ann, password: let me in, groups: [staff]}]
                sources: [{usernames: all, authmethod: wampcra}]
                grants: [{permissions: [wamp.call], roles: [staff], uri: mcp., match: prefix}]
            agents: {servers: {far: {url: "%s", realm: com.shop}}}
            """
                .formatted(server.url()));
    client = node.join("com.shop", Authentication.wampCra("ann", "let me in"));
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> called("usual", "hello", Duration.ofMinutes(1)).equals("hello"));
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
    server.close();
  }

  private static Page answer(Asked asked) {
    Map<?, ?> request = (Map<?, ?>) Json.read(asked.body());
    Map<String, ?> result =
        switch (String.valueOf(request.get("method"))) {
          case "server/discover" ->
              Map.of("supportedVersions", List.of("2026-07-28"), "capabilities", Map.of());
          case "tools/list" -> Map.of("tools", List.of(tool("usual"), tool("odd")));
          default -> {
            Map<?, ?> arguments = (Map<?, ?>) ((Map<?, ?>) request.get("params")).get("arguments");
            yield Map.of("content", List.of(Map.of("type", "text", "text", arguments.get("text"))));
          }
        };
    return Page.json(
        Json.write(Map.of("jsonrpc", "2.0", "id", request.get("id"), "result", result)));
  }

  private static Map<String, ?> tool(String name) {
    return Map.of("name", name, "inputSchema", Map.of("type", "object"));
  }

  private String called(String tool, String text, Duration timeout) {
    try {
      return String.valueOf(
          client
              .call(
                  CallRequest.to("mcp.far." + tool)
                      .withKwargs(Map.of("text", text))
                      .withTimeout(timeout))
              .join()
              .value());
    } catch (CompletionException failed) {
      return "no result: " + failed.getCause().getMessage();
    }
  }

  @Test
  void aCallerDoesNotLearnTheAddressOfAServerThatIsDown() throws IOException {
    server.close();

    String error =
        await()
            .until(
                () -> called("usual", "hello", Duration.ofMinutes(1)),
                outcome -> outcome.contains("wamp.error.unavailable"));
    assertThat(error).doesNotContain("127.0.0.1");
  }

  @Test
  void callsHaveTheirOwnResultOrAnError() {
    for (Manner manner : Manner.values()) {
      server.behave(asked -> asked.header("Mcp-Name").equals("odd") ? manner : Manner.HONEST);

      assertThat(called("odd", "for ann", Duration.ofMillis(manner.hasPage() ? 30_000 : 1_000)))
          .as("%s", manner)
          .startsWith(manner.hasPage() ? "for ann" : "no result: ");
      await().atMost(Duration.ofSeconds(60)).until(server::isAtRest);

      for (String text : List.of("for bob", "for eve", "for joe")) {
        assertThat(called("usual", text, Duration.ofMinutes(1)))
            .as("after %s", manner)
            .isEqualTo(text);
      }
    }
  }
}
