package io.starling.bridge.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster of two nodes that shares a topic with another cluster. */
@Timeout(120)
@FullTier
class ClusterBridgeTest {

  private static final String REALM = "realms: [{uri: shop, security_enabled: false}]\n";

  @TempDir private Path directory;
  private TestNode centre;
  private TestNode first;
  private TestNode second;

  @BeforeEach
  void start() throws IOException {
    centre = TestNode.start(folder("centre"), REALM);
    Path bridge = directory.resolve("bridge.json");
    Files.writeString(
        bridge,
        """
        {"name": "centre", "urls": ["ws://%s/ws"],
         "realms": [{"uri": "shop", "topics": [{"uri": "com.sold"}]}]}
        """
            .formatted(centre.node().listeners().get("http").getFirst()));
    String file = "bridges.files=[" + bridge + "]";
    first = TestNode.start(folder("a"), REALM, TestNode.clustered("a", file));
    String join = "cluster.join=" + first.node().listeners().get("cluster").getFirst();
    second = TestNode.start(folder("b"), REALM, TestNode.clustered("b", file, join));
  }

  private Path folder(String name) throws IOException {
    return Files.createDirectories(directory.resolve(name));
  }

  @AfterEach
  void stop() {
    centre.close();
  }

  private static WampClient join(TestNode node) {
    return node.join("shop", Authentication.anonymous());
  }

  private static void publish(WampClient client, Object value) {
    client.publish(PublishRequest.to("com.sold").withArgs(value).withAcknowledge()).join();
  }

  private static String state(TestNode node) {
    try (WampClient root = node.administrator()) {
      List<?> rows = (List<?>) root.call("starling.bridge.status").join().value();
      Map<?, ?> row = (Map<?, ?>) rows.getFirst();
      return row.get("state") + " on " + row.get("node");
    }
  }

  /** Whichever has the bridge, one of the two cases takes it away. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void oneNodeHasTheBridgeAndTheOtherOneTakesOver(String gone) {
    List<Object> arrived = new CopyOnWriteArrayList<>();
    join(centre).subscribe("com.sold", event -> arrived.add(event.value())).join();
    TestNode leaving = gone.equals("a") ? first : second;
    TestNode staying = gone.equals("a") ? second : first;
    WampClient client = join(staying);
    await()
        .until(
            () -> {
              publish(client, "before");
              return arrived.contains("before");
            });
    publish(client, "once");
    publish(client, "last");
    await().until(() -> arrived.contains("last"));
    assertThat(arrived).containsOnlyOnce("once");
    await().until(() -> state(first).startsWith("open on ") && state(first).equals(state(second)));

    leaving.close();

    await()
        .until(
            () -> {
              publish(client, "after");
              return arrived.contains("after");
            });
    staying.close();
  }
}
