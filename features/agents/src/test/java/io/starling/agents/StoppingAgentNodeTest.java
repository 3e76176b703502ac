package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A node closes its links before its connections, and then no longer knows the cluster's tools. */
class StoppingAgentNodeTest {

  private static final String INITIALIZE =
      """
      {"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {"protocolVersion": "2025-11-25"}}
      """;

  @Test
  void requestsAfterTheDrainAreRefusedAsUnavailable() {
    try (SmallNode node = AgentNode.start("realms: [{uri: com.shop, security_enabled: false}]")) {
      node.feature().stop();
      assertThat(status(node)).as("during the drain").isEqualTo(200);

      node.feature().finish(Duration.ZERO);

      assertThat(status(node)).isEqualTo(503);
    }
  }

  private static int status(SmallNode node) {
    String[] headers = {
      "Content-Type", "application/json", "Accept", "application/json, text/event-stream"
    };
    return new HttpApi(node.listeners())
        .send("POST", "/mcp/com.shop", INITIALIZE, headers)
        .statusCode();
  }
}
