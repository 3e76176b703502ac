package io.starling.node.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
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
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Traces are limited per realm, and follow their owner's permissions. */
@Timeout(60)
@FullTier
class TraceLimitsTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.shop
          users: [{username: ann, password: open sesame}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{roles: all, permissions: [wamp.publish], uri: "*"}]
      """;

  private record Trace(CompletableFuture<CallResult> end, Queue<List<?>> results) {}

  private TestNode node;
  private WampClient administrator;
  private WampClient ann;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, REALMS, "limits.traces-per-realm=2");
    administrator = node.administrator();
    administrator.call("starling.grant.create", "com.shop", grant("starling.trace")).join();
    administrator.call("starling.grant.create", "com.shop", grant("starling.trace.payload")).join();
    ann = node.join("com.shop", Authentication.wampCra("ann", "open sesame"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static Map<String, Object> grant(String procedure) {
    return Map.of("roles", List.of("ann"), "permissions", List.of("wamp.call"), "uri", procedure);
  }

  /** Starts a trace, and waits until it runs or is refused. */
  private static Trace trace(WampClient client, boolean payload) {
    Queue<List<?>> results = new ConcurrentLinkedQueue<>();
    CompletableFuture<CallResult> end =
        client.call(
            CallRequest.to("starling.trace")
                .withKwargs(Map.of("payload", payload))
                .withProgress(result -> results.add(result.args())));
    await().until(() -> !results.isEmpty() || end.isDone());
    return new Trace(end, results);
  }

  @Test
  void tracesOfOneRealmOrObserverDoNotLockOutTheAdministrator() {
    administrator
        .call(
            "starling.user.add",
            Map.of("username", "olga", "password", "looks on", "groups", List.of("observers")))
        .join();
    WampClient olga = node.join("starling.master", Authentication.wampCra("olga", "looks on"));
    for (WampClient greedy : List.of(ann, olga)) {
      assertThat(trace(greedy, false).end()).isNotDone();
      assertThat(trace(greedy, false).end()).isNotDone();
      assertThatThrownBy(trace(greedy, false).end()::join)
          .hasMessageContainingAll("limit_exceeded", "limits.traces-per-realm");
    }

    assertThat(trace(administrator, false).end()).isNotDone();

    ann.close();
    WampClient again = node.join("com.shop", Authentication.wampCra("ann", "open sesame"));
    await().until(() -> !trace(again, false).end().isDone());
  }

  @ParameterizedTest
  @ValueSource(strings = {"starling.trace", "starling.trace.payload"})
  void aTraceEndsWhenItsOwnerLosesAGrant(String procedure) {
    Trace trace = trace(ann, true);
    ann.publish(PublishRequest.to("com.shop.x").withArgs("before").withAcknowledge()).join();
    await().until(() -> trace.results().toString().contains("before"));

    administrator.call("starling.grant.revoke", "com.shop", grant(procedure)).join();
    ann.publish(PublishRequest.to("com.shop.x").withArgs("secret").withAcknowledge()).join();

    assertThatThrownBy(trace.end()::join).hasMessageContaining("not_authorized");
    assertThat(trace.results().toString()).doesNotContain("secret");
  }
}
