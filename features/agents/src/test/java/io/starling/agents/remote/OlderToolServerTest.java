package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.agents.AgentNode;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tools of servers that speak a version of the protocol with sessions. */
@Timeout(120)
@FullTier
class OlderToolServerTest {

  @Test
  void itsToolsAreProcedures() throws Exception {
    try (OlderToolServer server = new OlderToolServer();
        SmallNode node =
            AgentNode.start(
                """
                realms: [{uri: com.shop, security_enabled: false}]
                agents:
                  servers:
                    old: {url: "%s", realm: com.shop, prefix: com.old.}
                """
                    .formatted(server.url()))) {
      WampClient client = node.join("com.shop", Authentication.anonymous());

      await()
          .atMost(Duration.ofSeconds(60))
          .until(
              () ->
                  String.valueOf(client.call("starling.procedure.list").join().value())
                      .contains("com.old.second"));
      assertThat(client.call("com.old.first_tool").join().args())
          .containsExactly("at last", new byte[] {1, 2, 3});

      server.forgetSessions();

      assertThat(client.call("com.old.second").join().args()).first().isEqualTo("at last");
    }
  }
}
