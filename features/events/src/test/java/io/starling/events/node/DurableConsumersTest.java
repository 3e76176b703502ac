package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.InvocationHandler;
import io.starling.client.PublishRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.InvocationPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Durable consumers of whole nodes. */
@Timeout(90)
@FullTier
class DurableConsumersTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          event_history: [{uri: com.shop., match: prefix, durable: true}]
          authmethods: [anonymous, wampcra]
          users: [{username: ann, password: secret}]
          grants:
            - {permissions: [wamp.publish, wamp.subscribe, wamp.call, wamp.register], uri: com., match: prefix, roles: all}
            - {permissions: [wamp.call], uri: starling.consumer., match: prefix, roles: [ann]}
          sources: [{usernames: all, authmethod: anonymous, cidr: 0.0.0.0/0}, {usernames: all, authmethod: wampcra, cidr: 0.0.0.0/0}]
      """;

  private static final Map<String, Object> BILLING =
      Map.of("name", "billing", "topic", "com.shop.sold", "procedure", "com.billing.on_sold");

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static WampClient join(TestNode node) {
    return node.join("shop", Authentication.anonymous());
  }

  private static Map<?, ?> admin(TestNode node, String procedure, Object argument) {
    return (Map<?, ?>)
        node.join("shop", Authentication.wampCra("ann", "secret"))
            .call("starling.consumer." + procedure, argument)
            .join()
            .value();
  }

  private static void awaitAllAnswers(TestNode node) {
    await().until(() -> admin(node, "get", "billing").get("pending").equals(0L));
  }

  private static void register(WampClient client, InvocationHandler handler) {
    client
        .register(
            RegisterRequest.of("com.billing.on_sold").withInvoke(InvocationPolicy.ROUNDROBIN),
            handler)
        .join();
  }

  private static void publish(WampClient client, int first, int last) {
    CompletableFuture.allOf(
            IntStream.rangeClosed(first, last)
                .mapToObj(
                    number ->
                        client.publish(
                            PublishRequest.to("com.shop.sold")
                                .withArgs((long) number)
                                .withAcknowledge()))
                .toArray(CompletableFuture[]::new))
        .join();
  }

  private static List<Long> numbers(int first, int last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  @Test
  void eachEventIsDoneOnceAndInOrderAcrossARestart(@TempDir Path directory) throws IOException {
    List<Object> done = new CopyOnWriteArrayList<>();
    try (TestNode node = TestNode.start(directory, REALMS)) {
      admin(node, "create", BILLING);
      register(join(node), invocation -> done.add(invocation.args().getFirst()));
      publish(join(node), 1, 100);
      await().until(() -> done.size() >= 100);
      awaitAllAnswers(node);
    }
    try (TestNode node = TestNode.start(directory, REALMS)) {
      publish(join(node), 101, 200);
      register(join(node), invocation -> done.add(invocation.args().getFirst()));
      await().until(() -> done.size() >= 200);
    }

    assertThat(done).isEqualTo(numbers(1, 200));
  }

  @Test
  void aFullHistoryRefusesUntilItsConsumerHasCaughtUp(@TempDir Path directory) throws IOException {
    String realms = REALMS.replace("durable: true", "durable: true, events: 20, full: refuse");
    List<Object> done = new CopyOnWriteArrayList<>();
    try (TestNode node = TestNode.start(directory, realms)) {
      admin(node, "create", BILLING);
      publish(join(node), 1, 20);
    }
    try (TestNode node = TestNode.start(directory, realms)) {
      WampClient shop = join(node);
      await().until(() -> !isTaken(shop, "com.shop.seen"));
      assertThatThrownBy(() -> publish(shop, 21, 21)).hasMessageContaining("unavailable");

      register(join(node), invocation -> done.add(invocation.args().getFirst()));

      await().atMost(PATIENCE).until(() -> isTaken(shop, "com.shop.seen"));
      await().until(() -> done.size() >= 20); // The first answer already makes room.
      assertThat(done).isEqualTo(numbers(1, 20));
      assertThat(admin(node, "get", "billing").get("missed")).isEqualTo(0L);
    }
  }

  @Test
  void eventsOfOtherTopicsDoNotFillAHistoryForEver(@TempDir Path directory) throws IOException {
    String realms = REALMS.replace("durable: true", "durable: true, events: 5, full: refuse");
    try (TestNode node = TestNode.start(directory, realms)) {
      register(join(node), _ -> null);
      admin(node, "create", BILLING);
      WampClient shop = join(node);
      await().pollInterval(Duration.ofMillis(1)).until(() -> !isTaken(shop, "com.shop.seen"));

      await().atMost(PATIENCE).until(() -> isTaken(shop, "com.shop.seen"));
    }
  }

  private static boolean isTaken(WampClient client, String topic) {
    return client
        .publish(PublishRequest.to(topic).withAcknowledge())
        .handle((_, refusal) -> refusal == null)
        .join();
  }

  @Test
  void anotherNodeGoesOnWhenOneIsLost(@TempDir Path first, @TempDir Path second)
      throws IOException {
    Set<Object> done = new TreeSet<>();
    TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"));
    try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
      admin(other, "create", BILLING);
      register(
          join(other),
          invocation -> {
            synchronized (done) {
              return done.add(invocation.args().getFirst());
            }
          });
      publish(join(other), 1, 50);

      one.close();
      publish(join(other), 51, 100);

      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> {
                synchronized (done) {
                  assertThat(done).hasSize(100);
                }
              });
      await().until(() -> "b".equals(admin(other, "get", "billing").get("node")));
    }
  }
}
