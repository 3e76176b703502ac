package io.starling.bridge.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Entries that do not fit the local histories or each other. The bridge never connects. */
@Timeout(120)
@FullTier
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

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private TestNode node;
  private WampClient root;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, REALMS);
    root = node.administrator();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** Returns the warnings. */
  private String load(Map<?, ?>... topics) {
    Map<String, ?> realm = Map.of("uri", "shop", "remote_uri", "centre", "topics", List.of(topics));
    return String.valueOf(root.call(loading(realm)).join().value());
  }

  private CallRequest loading(Map<String, ?> realm) {
    String url = "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
    return CallRequest.to("starling.bridge.load")
        .withArgs(
            Map.of(
                "name",
                "centre",
                "enabled",
                false,
                "urls",
                List.of(url),
                "realms",
                List.of(realm)));
  }

  private void loadWithThreeWaitingEvents() {
    load(SOLD);
    WampClient client = node.join("shop", Authentication.anonymous());
    for (int i = 0; i < 3; i++) {
      client.publish(PublishRequest.to("com.shop.sold").withArgs(i).withAcknowledge()).join();
    }
    await().atMost(PATIENCE).until(() -> status().get("pending").equals(3L));
  }

  private Map<?, ?> status() {
    return (Map<?, ?>) ((List<?>) root.call("starling.bridge.status").join().value()).getFirst();
  }

  private void assertRefusedUnlessForcedAndThenCounted(CallRequest request) {
    assertThatThrownBy(() -> root.call(request).join())
        .hasMessageContainingAll("would discard 3", "force");

    root.call(request.withKwargs(Map.of("force", true))).join();

    await()
        .atMost(PATIENCE)
        .until(
            () ->
                root.call("starling.alarm.list")
                    .join()
                    .value()
                    .toString()
                    .contains("durable_data_lost"));
  }

  @Test
  void aPausedBridgeReportsItsBacklog() {
    loadWithThreeWaitingEvents();

    assertThat(status().get("state")).isEqualTo("paused");
    assertThat(status().get("oldest_pending_seconds")).isInstanceOf(Long.class);
  }

  @Test
  void deletingABridgeGuardsItsBacklog() {
    loadWithThreeWaitingEvents();

    assertRefusedUnlessForcedAndThenCounted(
        CallRequest.to("starling.bridge.delete").withArgs("centre"));

    load(SOLD);
    assertThat(status().get("pending")).isEqualTo(0L);
    assertThat(status().get("lost_by_cause")).isEqualTo(Map.of("discarded", 3L));
  }

  @Test
  void anotherRemoteRealmGuardsTheBacklog() {
    loadWithThreeWaitingEvents();

    assertRefusedUnlessForcedAndThenCounted(
        loading(Map.of("uri", "shop", "remote_uri", "other", "topics", List.of(SOLD))));

    assertThat(status().get("pending")).isEqualTo(0L);
    assertThat(status().get("durable_lost")).isEqualTo(3L);
  }

  @Test
  void aRenamedRemoteRealmKeepsTheBacklog() {
    loadWithThreeWaitingEvents();

    root.call(
            loading(
                Map.of(
                    "uri",
                    "shop",
                    "remote_uri",
                    "hub",
                    "former_remote_uri",
                    "centre",
                    "topics",
                    List.of(SOLD))))
        .join();

    assertThat(status().get("pending")).isEqualTo(3L);
  }

  @Test
  void deletingTheSourceRealmGuardsTheBacklogAndTheCountOutlivesTheRealm() {
    loadWithThreeWaitingEvents();

    assertRefusedUnlessForcedAndThenCounted(
        CallRequest.to("starling.realm.delete").withArgs("shop"));

    root.call("starling.realm.create", Map.of("uri", "shop")).join();
    assertThat(status().get("lost_by_cause")).isEqualTo(Map.of("realm_deleted", 3L));
  }

  @Test
  void anEntryThatWasWidenedBeyondItsHistoryStillGuardsItsBacklog() {
    loadWithThreeWaitingEvents();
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
