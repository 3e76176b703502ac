package io.starling.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rules that consume queues, while rules and realms are edited. */
@Timeout(120)
@FullTier
class RulesTest {

  private final ScriptedBroker broker = new ScriptedBroker();
  private final SmallNode node = broker.startNode();
  private final WampClient root = node.joinAsRoot();

  @AfterEach
  void stop() {
    node.close();
  }

  private static Map<String, ?> rule(String name, String connection, String... queues) {
    List<?> in = List.of(queues).stream().map(it -> Map.of("queue", it, "topic", "com.t")).toList();
    return Map.of("name", name, "realm", "shop", "connection", connection, "in", in);
  }

  private void load(Object rules) {
    root.call("starling.rabbitmq.load", rules).join();
  }

  @Test
  void aQueueHasOnlyOneEntry() {
    load(rule("first", "default", "q"));
    load(rule("first", "default", "q", "r"));
    load(rule("elsewhere", "other", "q"));

    assertThatThrownBy(() -> load(rule("second", "default", "q"))).hasMessageContaining("first");
    assertThatThrownBy(() -> load(rule("second", "alias", "r"))).hasMessageContaining("first");
    assertThatThrownBy(() -> load(rule("second", "default", "s", "s")))
        .hasMessageContaining("/in/1/queue");
    assertThatThrownBy(() -> load(List.of(rule("a", "default", "s"), rule("b", "default", "s"))))
        .hasMessageContaining("already consumes");
  }

  @Test
  void oneLoadCanMoveAQueueToAnotherRule() {
    load(rule("first", "default", "q"));

    load(List.of(rule("second", "default", "q"), rule("first", "default", "r")));

    assertThat((List<?>) root.call("starling.rabbitmq.list").join().value()).hasSize(2);
  }

  @Test
  void aRecreatedStreamThatHasPassedTheSavedOffsetIsReadFromItsBeginning() {
    List<Object> events = new CopyOnWriteArrayList<>();
    node.join("shop", Authentication.anonymous())
        .subscribe("com.t", event -> events.add(event.value()))
        .join();
    load(rule("first", "default", "log"));

    resumeWithStream(events, 1L, 2L);
    resumeWithStream(events, 1L, 2L, 3L);
    resumeWithStream(events, 11L, 12L, 13L, 14L);

    assertThat(events.stream().distinct()).containsExactly(1L, 2L, 3L, 11L, 12L, 13L, 14L);
  }

  private void resumeWithStream(List<Object> events, Long... bodies) {
    root.call("starling.rabbitmq.pause", "first").join();
    broker.stream = Stream.of(bodies).map(String::valueOf).toList();
    root.call("starling.rabbitmq.resume", "first").join();
    await().atMost(Duration.ofMinutes(1)).until(() -> events.contains(bodies[bodies.length - 1]));
  }

  @Test
  void aBatchIsNotPublishedInARecreatedRealm() throws InterruptedException {
    BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    CompletableFuture<Boolean> recreated = new CompletableFuture<>();
    broker.queued.addAll(List.of("{broken", "1"));
    broker.onRequest =
        request -> {
          requests.add(request);
          recreated.join();
        };
    load("{name: first, realm: shop, in: [{queue: q, topic: com.t, on_failure: reject}]}");
    assertThat(requests.take()).isEqualTo("reject");

    root.call("starling.realm.delete", "shop").join();
    root.call("starling.realm.create", Map.of("uri", "shop")).join();
    recreated.complete(true);

    assertThat(requests.take()).as("the message stays in its queue").isEqualTo("close");
  }
}
