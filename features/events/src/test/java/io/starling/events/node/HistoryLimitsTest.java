package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The number of histories is limited, and the memory budget limits their size. */
@Timeout(60)
@FullTier
class HistoryLimitsTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.shop
          security_enabled: false
          event_history: [{uri: com.a, size: 1GiB}, {uri: com.b}, {uri: com.c}]
        - {uri: com.home, security_enabled: false}
      """;

  private TestNode node;
  private WampClient administrator;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node =
        TestNode.start(
            directory,
            REALMS,
            "limits.histories-per-realm=2",
            "limits.histories=4",
            "limits.memory-budget=16MiB");
    administrator = node.administrator();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String set(String realm, String topic) {
    return TestNode.outcome(
        administrator, "starling.history.set", realm, Map.of("uri", topic, "events", 5));
  }

  private void awaitAlarm(String... parts) {
    await()
        .untilAsserted(
            () ->
                assertThat(TestNode.outcome(administrator, "starling.alarm.list")).contains(parts));
  }

  @Test
  void aRealmAboveTheLimitStartsWithAnAlarmAndCannotAddHistories() {
    awaitAlarm("too_many_histories", "com.shop");

    assertThat(set("com.shop", "com.d")).contains("limit_exceeded", "limits.histories-per-realm");
    assertThat(set("com.shop", "com.b")).contains("events=5");
    assertThat(set("com.home", "com.a")).contains("events=5");
    assertThat(set("com.home", "com.b")).contains("limit_exceeded", "all realms together");
    Map<String, ?> realm = Map.of("uri", "com.new", "event_history", List.of(Map.of("uri", "x")));
    assertThat(TestNode.outcome(administrator, "starling.realm.create", realm))
        .contains("limit_exceeded");
  }

  @Test
  void aHugeHistoryStopsGrowingAtItsShareAndTheStatusShowsIt() {
    WampClient publisher = node.join("com.shop", Authentication.anonymous());
    for (int i = 0; i < 40; i++) {
      publisher
          .publish(PublishRequest.to("com.a").withArgs("x".repeat(250_000)).withAcknowledge())
          .join();
    }

    Map<?, ?> status = (Map<?, ?>) administrator.call("starling.node.status").join().args().get(0);
    List<?> holders = (List<?>) ((Map<?, ?>) status.get("memory_budget")).get("holders");
    Map<?, ?> largest = (Map<?, ?>) holders.getFirst();
    assertThat(largest.toString()).contains("realm=com.shop", "holder=histories");
    assertThat(((Number) largest.get("bytes")).longValue()).isBetween(3L << 20, 5L << 20);
    assertThat(TestNode.outcome(administrator, "starling.history.get", "com.shop", "com.a"))
        .contains("stored_events=17");
    awaitAlarm("memory_budget_reached", "histories");
  }

  @Test
  void aTopicIndexIsChargedUntilItsHistoryIsDeleted() {
    Map<String, ?> history = Map.of("uri", "com.", "match", "prefix", "durable", true);
    administrator.call("starling.history.set", "com.home", history).join();
    WampClient client = node.join("com.home", Authentication.anonymous());
    client.publish(PublishRequest.to("com.a").withAcknowledge()).join();

    assertThat(client.history("com.a", 1).join().events()).hasSize(1);
    assertThat(TestNode.outcome(administrator, "starling.node.status")).contains("history_indexes");

    administrator
        .call(
            CallRequest.to("starling.history.delete")
                .withArgs("com.home", "com.", "prefix")
                .withKwargs(Map.of("force", true)))
        .join();
    await()
        .until(
            () ->
                !TestNode.outcome(administrator, "starling.node.status")
                    .contains("history_indexes"));
  }
}
