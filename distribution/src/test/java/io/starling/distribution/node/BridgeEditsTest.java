package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Entries that do not fit the local histories or each other. The bridge never connects. */
@Timeout(120)
class BridgeEditsTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com.shop.sold, durable: true}]
      """;

  private static final Map<String, ?> SOLD = Map.of("uri", "com.shop.sold", "durable", true);
  private static final Map<String, ?> ALL =
      Map.of("uri", "com.shop.", "match", "prefix", "durable", true);

  private TestNode node;
  private WampClient root;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, REALMS);
    root =
        node.join(
            "starling.master", Authentication.wampCra("bootstrap", node.node().bootstrapToken()));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** Returns the warnings. */
  private String load(Map<?, ?>... topics) {
    Map<String, ?> bridge =
        Map.of(
            "name",
            "centre",
            "enabled",
            false,
            "urls",
            List.of("ws://" + node.node().listeners().get("http").getFirst() + "/ws"),
            "realms",
            List.of(Map.of("uri", "shop", "remote_uri", "centre", "topics", List.of(topics))));
    return String.valueOf(root.call("starling.bridge.load", bridge).join().value());
  }

  @Test
  void anEntryThatWasWidenedBeyondItsHistoryStillGuardsItsBacklog() {
    load(SOLD);
    WampClient client = node.join("shop", Authentication.anonymous());
    for (int i = 0; i < 3; i++) {
      client.publish(PublishRequest.to("com.shop.sold").withArgs(i).withAcknowledge()).join();
    }
    load(ALL);

    assertThatThrownBy(() -> load(Map.of("uri", "com.other")))
        .hasMessageContaining("would discard 3 waiting events");
    assertThat(load(SOLD)).contains("warnings=[]");
  }

  @Test
  void overlappingEntriesGetAWarning() {
    Map<String, ?> renamed = Map.of("uri", "com.shop.sold", "as", "com.copy", "durable", true);

    assertThat(load(SOLD, ALL)).contains("com.shop.sold is also covered by the entry com.shop.");
    assertThat(load(renamed, ALL)).doesNotContain("also covered");
  }
}
