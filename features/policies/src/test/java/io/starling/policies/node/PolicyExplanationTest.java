package io.starling.policies.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code starling why} reports about a call under a policy, on two nodes. */
@Timeout(60)
@FullTier
class PolicyExplanationTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.shop
          authmethods: [wampcra]
          users:
            - {username: ann, password: hush hush}
            - {username: bob, password: hush hush}
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {roles: [ann], permissions: [wamp.call], uri: com.shop., match: prefix}
            - {roles: [bob], permissions: [wamp.register], uri: com.shop., match: prefix}
      """;

  @TempDir private Path first;
  @TempDir private Path second;
  private TestNode one;
  private TestNode other;
  private WampClient administrator;

  @BeforeEach
  void start() throws IOException {
    one = TestNode.start(first, REALMS, TestNode.clustered("a"));
    other = TestNode.start(second, REALMS, TestNode.joining("b", one));
    administrator = one.administrator();
  }

  @AfterEach
  void stop() {
    other.close();
    one.close();
  }

  private WampClient bob() {
    return other.join("com.shop", Authentication.wampCra("bob", "hush hush"));
  }

  private String verdictOnCall(String procedure, String caller) {
    Object answer =
        administrator.call("starling.why.call", "com.shop", procedure, caller).join().value();
    return String.valueOf(((Map<?, ?>) answer).get("verdict"));
  }

  @Test
  void aCallPolicyIsExplainedAndKeepsItsCountsWhilePaused() {
    Map<String, Object> route = Map.of("users", List.of("ann"), "to", "v2");
    Map<String, Object> split = Map.of("label", "version", "routes", List.of(route));
    Map<String, Object> policy =
        Map.of("name", "orders", "uri", "com.shop.order", "wait", "10m", "split", split);
    administrator.call("starling.policy.load", "com.shop", policy).join();
    assertThat(verdictOnCall("com.shop.order", "ann"))
        .contains("fails after waiting for up to 10m")
        .endsWith("no callee has registered the procedure");

    bob().register("com.shop.order", call -> 1).join();
    await()
        .untilAsserted(
            () ->
                assertThat(verdictOnCall("com.shop.order", "ann"))
                    .endsWith("no callee has a label that the policy selects"));
    WampClient ann = one.join("com.shop", Authentication.wampCra("ann", "hush hush"));
    CompletableFuture<?> waiting = ann.call("com.shop.order");
    await().untilAsserted(() -> assertThat(policyStatus()).contains("state=blocked", "waiting=1"));

    administrator.call("starling.policy.pause", "com.shop", "orders").join();
    assertThat(policyStatus()).contains("state=paused", "waited=1");
    assertThat(verdictOnCall("com.shop.order", "ann")).contains(" goes to session ");
    assertThat(waiting).succeedsWithin(Duration.ofSeconds(30));
  }

  private String policyStatus() {
    return administrator.call("starling.policy.status", "com.shop").join().args().toString();
  }
}
