package io.starling.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.kit.report.Status.State;
import io.starling.kit.unruly.Relay;
import io.starling.testing.LongTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of two brokers fails, while the other answers fetches and heartbeats. */
@LongTier
class LeaderOutageTest {

  private static final Duration SOON = Duration.ofSeconds(75);

  private List<BridgedRouter> routers = List.of();

  @Test
  void aRuleIsBlockedWhileAPartitionHasNoReachableLeader(@TempDir Path folder) throws Exception {
    try (TestBroker first = new TestBroker(folder.resolve("1")).start();
        TestBroker second = new TestBroker(folder.resolve("2"));
        Relay route = Relay.ofBytes(second.port("PLAINTEXT"));
        Admin admin = Admin.create(Map.of("bootstrap.servers", first.address()));
        BridgedRouter classic = router(first, "classic");
        BridgedRouter newer = router(first, "consumer")) {
      routers = List.of(classic, newer);
      first.upgradeProtocols();
      admin.listConsumerGroupOffsets("any").all().get(); // The first broker gets all groups.
      second.join(first, route.port());
      route.cut();
      second.start();
      route.mend();
      await().atMost(SOON).until(() -> admin.describeCluster().nodes().get().size() == 2);
      NewTopic single = new NewTopic("single", Map.of(0, List.of(2), 1, List.of(1)));
      NewTopic replicated = new NewTopic("replicated", Map.of(0, List.of(2, 1), 1, List.of(1, 2)));
      admin.createTopics(List.of(single, replicated)).all().get();
      load("single", "single");
      load("replicated", "replicated");
      expectRecovery(first, 1);

      route.cut();
      second.kill();
      expect(
          router -> {
            if (router.wrong("kafka_blocked").containsKey("replicated")) {
              throw new IllegalStateException("a leader change has raised an alarm");
            }
            assertThat(router.wrong("kafka_blocked").get("single")).contains("has no leader");
          });
      second.start();
      route.mend();
      expectRecovery(first, 2);

      route.cut();
      load("new", "single");
      expect(router -> assertThat(router.wrong("kafka_blocked").get("new")).contains("no leader"));
      expect(
          router ->
              assertThat(router.wrong("kafka_blocked").get("single"))
                  .contains("single-0", "127.0.0.1:" + route.port()));
      route.mend();
      expectRecovery(first, 3);
    }
  }

  private static BridgedRouter router(TestBroker broker, String protocol) {
    return new BridgedRouter(
        Map.of("bootstrap.servers", broker.address(), "group.protocol", protocol));
  }

  private void load(String id, String topic) {
    for (BridgedRouter router : routers) {
      router.load(
          """
          id: %1$s
          consumers:
            - {topics: [%3$s], group: %1$s%2$d, start: earliest, action: {realm: realm1, topic: com.in}}
          """
              .formatted(id, routers.indexOf(router), topic));
    }
  }

  private void expectRecovery(TestBroker broker, long record) {
    broker.write("single", Stream.of(Long.toString(record)));
    expect(
        router -> {
          assertThat(router.eventsOf("com.in")).contains(record);
          assertThat(router.bridge().statuses()).allMatch(status -> status.state() == State.IDLE);
        });
  }

  private void expect(Consumer<BridgedRouter> assertion) {
    await().atMost(SOON).untilAsserted(() -> routers.forEach(assertion));
  }
}
