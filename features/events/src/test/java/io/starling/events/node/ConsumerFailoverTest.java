package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@FullTier
class ConsumerFailoverTest {

  private static final String PROCEDURE = "com.billing.on_sold";
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  private static final String REALMS =
      """
      realms:
        - uri: shop
          event_history: [{uri: com.shop., match: prefix, durable: true}]
          authmethods: [wampcra]
          users: [{username: ann, password: secret}]
          grants:
            - {permissions: [wamp.publish, wamp.subscribe, wamp.call, wamp.register], uri: com., match: prefix, roles: all}
            - {permissions: [wamp.call], uri: starling.consumer., match: prefix, roles: [ann]}
            - {permissions: [wamp.call], uri: wamp.session.kill, roles: [ann]}
          sources: [{usernames: all, authmethod: wampcra, cidr: 0.0.0.0/0}]
      """;

  private static WampClient join(TestNode node) {
    return node.join("shop", Authentication.wampCra("ann", "secret"));
  }

  private static Object status(WampClient client, String field) {
    return ((Map<?, ?>) client.call("starling.consumer.get", "billing").join().value()).get(field);
  }

  /** Starts a worker that is killed during its first call; returns that call's attempt. */
  private static Object crashOnNextEvent(TestNode node) {
    CompletableFuture<Object> attempt = new CompletableFuture<>();
    try (WampClient worker = join(node)) {
      worker
          .register(
              PROCEDURE,
              invocation -> {
                attempt.complete(((Map<?, ?>) invocation.kwargs().get("event")).get("attempt"));
                return new CompletableFuture<>();
              })
          .join();
      await().until(attempt::isDone);
      join(node).call("wamp.session.kill", worker.session().orElseThrow().id()).join();
      return attempt.join();
    }
  }

  @Test
  void theNextNodeContinuesCountingAttempts(@TempDir Path first, @TempDir Path second)
      throws IOException {
    TestNode owner = TestNode.start(first, REALMS, TestNode.clustered("a"));
    join(owner)
        .call(
            "starling.consumer.create",
            Map.of(
                "name",
                "billing",
                "topic",
                "com.shop.sold",
                "procedure",
                PROCEDURE,
                "details_arg",
                "event",
                "attempts",
                2,
                "dead_letter",
                "com.shop.failed"))
        .join();
    try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", owner))) {
      WampClient ann = join(other);
      CompletableFuture<Object> deadLetter = new CompletableFuture<>();
      try (owner) {
        await().atMost(PATIENCE).ignoreExceptions().until(() -> "a".equals(status(ann, "node")));
        ann.subscribe("com.shop.failed", event -> deadLetter.complete(event.args().getFirst()))
            .join();
        ann.publish(PublishRequest.to("com.shop.sold").withArgs(7L).withAcknowledge()).join();
        assertThat(crashOnNextEvent(other)).isEqualTo(1L);
        await().atMost(PATIENCE).until(() -> status(ann, "last_error") != null);
      }

      assertThat(crashOnNextEvent(other)).isEqualTo(2L);
      assertThat(deadLetter).succeedsWithin(PATIENCE).isEqualTo(7L);
    }
  }
}
