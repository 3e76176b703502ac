package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A broker that lets the node in only after a while. */
@FullTier
class LateUserTest {

  private static final Duration SOON = Duration.ofMinutes(1);

  private static BridgedRouter routerOf(TestBroker broker, String user) {
    return new BridgedRouter(
        Map.of(
            "bootstrap.servers",
            broker.address("SCRAM"),
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "SCRAM-SHA-256",
            "sasl.jaas.config",
            TestBroker.SCRAM_LOGIN + " required username=" + user + " password=secret;"));
  }

  @Test
  void eventsWaitForTheirUserAndComeInOrder() {
    TestBroker broker = TestBroker.shared();
    try (BridgedRouter router = routerOf(broker, "late");
        OtherSide kafka = new OtherSide(broker.address())) {
      router.load(
          """
          {"id": "late", "subscriptions": [{"match": {"realm": "realm1", "topic": "com.late"},
              "action": {"topic": "late", "key": "all", "value": "{{event.args |> head}}"}}],
            "consumers": [{"topics": ["late"], "start": "earliest",
              "action": {"realm": "realm1", "topic": "com.back"}}]}
          """);
      for (int i = 0; i < 50; i++) {
        router.publish("com.late", List.of((long) i), Map.of());
      }
      await().atMost(SOON).until(() -> router.measured("spooled") > 0);

      broker.addScramUser("late", "secret");

      List<Long> all = IntStream.range(0, 50).mapToObj(i -> (long) i).toList();
      assertThat(kafka.read("late", 50))
          .extracting(record -> Long.valueOf(new String(record.value(), UTF_8)))
          .isEqualTo(all);
      await().atMost(SOON).until(() -> router.eventsOf("com.back").equals(all));
      assertThat(router.measured("send.errors")).isZero();
    }
  }
}
