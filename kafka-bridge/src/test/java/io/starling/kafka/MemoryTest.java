package io.starling.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.kafka.link.ProducerBuffer;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What waits for an unreachable broker stays within the node's memory. */
@FullTier
class MemoryTest {

  private static final String RULES =
      """
      {"id": "%s", "subscriptions": [{"match": {"realm": "realm1", "topic": "com.log"},
        "action": {"topic": "log"}}]}
      """;

  @Test
  void queuedEventsAreChargedOnceToTheirRealmUntilTheyAreSpooled() throws IOException {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = new BridgedRouter(broker.address());
        Reservation others =
            router.budget.account(Uri.of("realm1"), MemoryHolder.KAFKA_QUEUES).open()) {
      router.load(RULES.formatted("first"));
      router.load(RULES.formatted("second"));
      List<String> args = List.of("x".repeat(1_200_000));
      long limit = router.budget.limit(MemoryHolder.KAFKA_QUEUES);

      others.resize(limit - 600_000);
      assertThatThrownBy(() -> router.publish("com.log", args, Map.of()))
          .hasMessageContaining("wamp.error.unavailable");
      assertThat(router.measured("refused")).as("one for each rule").isEqualTo(2);

      others.resize(limit - 1_800_000);
      router.publish("com.log", args, Map.of());

      await().atMost(Duration.ofMinutes(2)).until(() -> router.measured("spooled") == 2);
      assertThat(router.budget.used()).isEqualTo(others.bytes());
    }
  }

  @Test
  void callsThatTimeOutAreReleased() throws IOException {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = new BridgedRouter(broker.address())) {
      router.load(
          """
          {id: ask, calls: [{match: {realm: realm1, procedure: com.ask},
            action: {topic: asked, options: {timeout: 1}}, reply: {topic: answered}}]}
          """);
      Services.Service service =
          await()
              .until(
                  () -> router.bridge().services().find(Uri.of("realm1"), Uri.of("com.ask")),
                  Objects::nonNull);

      List<WeakReference<ServiceCall>> calls = List.of(call(service), call(service));

      await().until(() -> router.measured("call.timeouts") == 2);
      await()
          .pollInterval(Duration.ofMillis(500))
          .until(
              () -> {
                System.gc();
                return calls.stream().allMatch(call -> call.refersTo(null));
              });
    }
  }

  private static WeakReference<ServiceCall> call(Services.Service service) {
    ServiceCall call =
        (ServiceCall)
            Proxy.newProxyInstance(
                ServiceCall.class.getClassLoader(),
                new Class<?>[] {ServiceCall.class},
                (_, _, _) -> null);
    service.handle(call);
    return new WeakReference<>(call);
  }

  @Test
  void theProducersBufferFitsTheNodeAndItsLargestRequest() {
    assertThat(buffer(Map.of(), 6_000_000)).isEqualTo(6_000_000);
    assertThat(buffer(Map.of(), 1 << 30)).isEqualTo(32 << 20);
    assertThat(buffer(Map.of("max.request.size", "8000000"), 1)).isGreaterThan(8_000_000);
    assertThat(buffer(Map.of("buffer.memory", "99000000"), 1)).isEqualTo(99_000_000);
  }

  private static long buffer(Map<String, String> properties, long bytes) {
    return Long.parseLong(ProducerBuffer.limit(properties, bytes).get("buffer.memory"));
  }
}
