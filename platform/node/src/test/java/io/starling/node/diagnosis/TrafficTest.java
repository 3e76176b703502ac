package io.starling.node.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallResult;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What administrators are told of the traffic of the last minute. */
@Timeout(60)
@FullTier
class TrafficTest {

  private static final String REALMS =
      """
      realms:
        - {uri: com.shop, security_enabled: false}
        - {uri: com.home, security_enabled: false}
      """;

  @TempDir private Path first;
  @TempDir private Path second;
  private TestNode one;
  private TestNode other;

  @BeforeEach
  void start() throws IOException {
    one = TestNode.start(first, REALMS, TestNode.clustered("a"));
    other = TestNode.start(second, REALMS, TestNode.joining("b", one));
  }

  @AfterEach
  void stop() {
    other.close();
    one.close();
  }

  private static Map<?, ?> top(WampClient administrator, Object... realm) {
    return (Map<?, ?>) administrator.call("starling.top", realm).join().args().getFirst();
  }

  @SuppressWarnings("unchecked") // JSON has strings as keys.
  private static Map<String, Object> first(Map<?, ?> top, String list) {
    return (Map<String, Object>) ((List<?>) Objects.requireNonNull(top.get(list))).getFirst();
  }

  @Test
  void callsAndEventsOfAllNodesAreAddedUp() {
    WampClient callee = one.join("com.shop", Authentication.anonymous());
    callee.register("com.shop.order", call -> 1).join();
    WampClient here = one.join("com.shop", Authentication.anonymous());
    WampClient there = other.join("com.shop", Authentication.anonymous());
    here.call("com.shop.order", "x").join();
    await().until(() -> TestNode.outcome(there, "com.shop.order", "x").startsWith("done"));
    TestNode.outcome(there, "com.shop.none");
    for (int i = 0; i < 10; i++) {
      there.publish(PublishRequest.to("com.shop.news").withAcknowledge()).join();
    }

    Map<?, ?> top = top(one.administrator());

    assertThat(top.get("unreachable")).isEqualTo(List.of());
    assertThat(first(top, "procedures"))
        .containsEntry("realm", "com.shop")
        .containsEntry("uri", "com.shop.order")
        .containsEntry("calls", 2L)
        .containsEntry("errors", 0L)
        .containsEntry("queue", 0L);
    assertThat(first(top, "topics"))
        .containsEntry("uri", "com.shop.news")
        .containsEntry("events", 10L);
    assertThat(first(top, "sessions"))
        .containsEntry("session", there.session().orElseThrow().id())
        .containsEntry("address", "127.0.0.1")
        .containsEntry("events", 10L);
    assertThat((Long) first(top, "sessions").get("errors")).isPositive();
    assertThat(first(top, "addresses")).containsEntry("events", 10L);
  }

  @Test
  void memoryOfAllNodesIsShownByRealmAndUser() {
    WampClient client = other.join("com.shop", Authentication.anonymous());
    for (int i = 0; i < 100; i++) {
      client.register("com." + "x".repeat(900) + i, call -> 1).join();
    }
    WampClient administrator = one.administrator();

    await()
        .untilAsserted(
            () -> {
              Map<?, ?> top = top(administrator, "com.shop");
              assertThat((List<?>) top.get("user_memory")).hasSize(1);
              assertThat((Long) first(top, "user_memory").get("memory"))
                  .isBetween(200_000L, 250_000L);
              assertThat((Long) first(top, "realm_memory").get("memory")).isGreaterThan(200_000L);
            });
  }

  @Test
  void aRealmIsLookedAtAlone() {
    WampClient shop = one.join("com.shop", Authentication.anonymous());
    shop.publish(PublishRequest.to("com.shop.news").withAcknowledge()).join();
    WampClient home = one.join("com.home", Authentication.anonymous());
    home.publish(PublishRequest.to("com.home.news").withAcknowledge()).join();

    WampClient administrator = one.administrator();

    assertThat(top(administrator).toString()).contains("com.shop.news", "com.home.news");
    assertThat(top(administrator, "com.shop").toString())
        .contains("com.shop.news")
        .doesNotContain("com.home", "starling.master");
  }

  @Test
  void whoHasLeftIsStillTold() {
    WampClient flood = one.join("com.shop", Authentication.anonymous());
    flood.publish(PublishRequest.to("com.shop.news").withAcknowledge()).join();
    flood.close();

    assertThat(first(top(one.administrator()), "sessions")).containsEntry("address", "127.0.0.1");
  }

  @Test
  void aCallThatIsNotAnsweredWaitsAtItsProcedure() {
    WampClient client = one.join("com.shop", Authentication.anonymous());
    CompletableFuture<Integer> answer = new CompletableFuture<>();
    client.register("com.shop.slow", call -> answer.join()).join();
    CompletableFuture<CallResult> reply = client.call("com.shop.slow");
    WampClient administrator = one.administrator();

    await()
        .untilAsserted(
            () -> assertThat(first(top(administrator), "procedures")).containsEntry("queue", 1L));
    answer.complete(1);
    reply.join();
  }

  @Test
  void noCallWaitsForACalleeThatHasLeft() {
    WampClient callee = one.join("com.shop", Authentication.anonymous());
    CompletableFuture<Integer> answer = new CompletableFuture<>();
    CompletableFuture<Boolean> invoked = new CompletableFuture<>();
    callee
        .register(
            "com.shop.slow",
            call -> {
              invoked.complete(true);
              return answer.join();
            })
        .join();
    WampClient caller = one.join("com.shop", Authentication.anonymous());
    CompletableFuture<CallResult> reply = caller.call("com.shop.slow");
    invoked.join();

    callee.close();

    await().until(reply::isCompletedExceptionally);
    assertThat(first(top(one.administrator()), "procedures"))
        .containsEntry("queue", 0L)
        .containsEntry("errors", 1L);
    answer.complete(1);
  }
}
