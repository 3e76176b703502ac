package io.starling.node.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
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

/** What administrators are told of messages that nobody has sent. */
@Timeout(60)
@FullTier
class WhyTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.shop
          authmethods: [wampcra]
          limits: {message_rate_per_user: 500}
          users:
            - {username: ann, password: hush hush}
            - {username: bob, password: hush hush}
            - {username: eve, password: hush hush, enabled: false}
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {roles: [ann], permissions: [wamp.call, wamp.publish], uri: com.shop., match: prefix}
            - roles: [bob]
              permissions: [wamp.register, wamp.subscribe]
              uri: com.shop.
              match: prefix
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
    return verdict(CallRequest.to("starling.why.call").withArgs("com.shop", procedure, caller));
  }

  private String verdictOnEvent(String topic, String from, String to) {
    return verdict(CallRequest.to("starling.why.event").withArgs("com.shop", topic, from, to));
  }

  private String verdict(CallRequest request) {
    return String.valueOf(
        ((Map<?, ?>) administrator.call(request).join().args().getFirst()).get("verdict"));
  }

  @Test
  void aCallIsFollowedToItsCallee() {
    assertThat(verdictOnCall("com.shop.order", "ann"))
        .isEqualTo("a call of com.shop.order by ann fails: no callee has registered the procedure");
    WampClient bob = bob();
    bob.register("com.shop.order", call -> 1).join();

    String callee = "session " + bob.session().orElseThrow().id() + " on node b";
    await()
        .untilAsserted(
            () ->
                assertThat(verdictOnCall("com.shop.order", "ann"))
                    .isEqualTo("a call of com.shop.order by ann goes to " + callee));
    assertThat(verdictOnCall("com.shop.order", "bob")).endsWith("fails: no grant allows it");
    assertThat(verdictOnCall("com.shop.order", "eve")).endsWith("fails: eve is disabled");
    assertThat(verdictOnCall("com.shop.order", "joe"))
        .endsWith("fails: there is no user joe in com.shop");
    assertThat(verdictOnCall("com.shop.order", "anonymous"))
        .endsWith("fails: com.shop does not admit anonymous clients");
    assertThat(verdictOnCall("wamp.session.count", "ann")).endsWith("fails: no grant allows it");
  }

  @Test
  void aRevocationStopsBeingTheCauseWhenItIsRepaired() {
    WampClient bob = one.join("com.shop", Authentication.wampCra("bob", "hush hush"));
    Map<String, ?> grant =
        Map.of(
            "roles",
            List.of("bob"),
            "permissions",
            List.of("wamp.register", "wamp.subscribe"),
            "uri",
            "com.shop.",
            "match",
            "prefix");
    bob.register("com.shop.order", call -> 1).join();
    bob.subscribe("com.shop.sold", event -> {}).join();
    administrator.call("starling.grant.revoke", "com.shop", grant).join();
    await().until(() -> verdictOnCall("com.shop.order", "ann").contains("lost the permission"));
    await()
        .until(() -> verdictOnEvent("com.shop.sold", "ann", "bob").contains("lost the permission"));

    administrator.call("starling.grant.create", "com.shop", grant).join();
    assertThat(verdictOnCall("com.shop.order", "ann"))
        .endsWith("fails: no callee has registered the procedure");
    CallRequest why =
        CallRequest.to("starling.why.call").withArgs("com.shop", "com.shop.order", "ann");
    assertThat(administrator.call(why).join().args().toString()).contains("register again");
    assertThat(verdictOnEvent("com.shop.sold", "ann", "bob")).contains("lost the permission");

    bob.close();
    one.join("com.shop", Authentication.wampCra("bob", "hush hush"));
    await()
        .until(
            () ->
                verdictOnEvent("com.shop.sold", "ann", "bob")
                    .endsWith("not subscribed to the topic"));
    assertThat(administrator.call(why).join().args().toString()).doesNotContain("permission");
  }

  @Test
  void anEventIsFollowedToItsSubscriber() {
    assertThat(verdictOnEvent("com.shop.sold", "ann", "bob"))
        .isEqualTo("an event of com.shop.sold by ann does not reach bob: bob has no open session");
    WampClient bob = bob();
    bob.subscribe("com.shop.sold.out", event -> {}).join();
    assertThat(verdictOnEvent("com.shop.sold", "ann", "bob"))
        .endsWith("does not reach bob: bob has not subscribed to the topic");
    bob.subscribe("com.shop.sold", event -> {}).join();

    assertThat(verdictOnEvent("com.shop.sold", "ann", "bob"))
        .isEqualTo("an event of com.shop.sold by ann reaches bob");
    assertThat(verdictOnEvent("com.shop.sold", "ann", "" + bob.session().orElseThrow().id()))
        .contains(" reaches ");
    assertThat(verdictOnEvent("com.shop.sold", "bob", "bob")).endsWith(": no grant allows it");
    assertThat(
            verdict(
                CallRequest.to("starling.why.event")
                    .withArgs("com.shop", "com.shop.sold", "ann", "bob")
                    .withKwargs(Map.of("options", Map.of("eligible_authid", List.of("cat"))))))
        .endsWith(": the publisher's receiver lists exclude this session");
  }

  @Test
  void theSubscriptionsOfASessionAreListedOnAnyNode() {
    bob().subscribe("com.shop.of.another", event -> {}).join();
    WampClient bob = bob();
    long session = bob.session().orElseThrow().id();
    assertThat(subscriptionsOf(session).join()).isEqualTo(List.of());

    SubscribeRequest all = SubscribeRequest.to("com.shop.").withMatch(MatchPolicy.PREFIX);
    long id = bob.subscribe(all, event -> {}).join().id();

    await()
        .untilAsserted(
            () ->
                assertThat(subscriptionsOf(session).join())
                    .isEqualTo(List.of(Map.of("id", id, "uri", "com.shop.", "match", "prefix"))));
    assertThatThrownBy(subscriptionsOf(4711)::join).hasMessageContaining("no_such_session");
  }

  @Test
  void allSubscriptionsOfASessionAreListedEvenIfTheyNeedSeveralMessages() {
    WampClient bob = bob();
    long session = bob.session().orElseThrow().id();
    for (int i = 0; i < 300; i++) {
      bob.subscribe("com.shop." + "x".repeat(1_000) + i, event -> {}).join();
    }

    assertThat((List<?>) subscriptionsOf(session).join()).hasSize(300).doesNotHaveDuplicates();
  }

  private CompletableFuture<Object> subscriptionsOf(long session) {
    return administrator
        .call("starling.session.subscription.list", "com.shop", session)
        .thenApply(result -> result.args().getFirst());
  }

  @Test
  void aSessionThatHasEndedIsNotTakenForAUser() {
    assertThat(verdictOnEvent("com.shop.sold", "ann", "4711"))
        .endsWith("does not reach 4711: there is no session 4711");
  }

  @Test
  void theVerdictIsOfTheSessionThatHasSubscribed() {
    bob();
    bob().subscribe("com.shop.sold", event -> {}).join();
    bob();
    one.join("com.shop", Authentication.wampCra("bob", "hush hush"));

    assertThat(
            verdict(
                CallRequest.to("starling.why.event")
                    .withArgs("com.shop", "com.shop.sold", "ann", "bob")
                    .withKwargs(Map.of("options", Map.of("exclude_authid", List.of("bob"))))))
        .endsWith(": the publisher's receiver lists exclude this session");
  }

  @Test
  void theLimitsOfASenderAreNamed() {
    assertThat(
            administrator.call("starling.why.call", "com.shop", "com.shop.x", "ann").join().args())
        .asString()
        .contains("rule=limits, holds=true", "message_rate_per_user 500");
  }

  @Test
  void aNodeThatIsDownIsNamed(@TempDir Path third) throws IOException {
    TestNode.start(third, REALMS, TestNode.joining("c", one)).close();

    await()
        .atMost(Duration.ofSeconds(45))
        .untilAsserted(
            () ->
                assertThat(administrator.call("starling.alarm.list").join().args())
                    .asString()
                    .contains("node_down"));
    assertThat(verdictOnCall("com.shop.order", "ann"))
        .endsWith(
            "no callee has registered the procedure (node c did not respond, and could not be"
                + " checked)");
    assertThat(verdictOnEvent("com.shop.sold", "ann", "bob"))
        .endsWith("bob has no open session (node c did not respond, and could not be checked)");
    assertThat(administrator.call("starling.top").join().args())
        .asString()
        .contains("unreachable=[c]");
    assertThat(administrator.call("starling.why.dropped").join().kwargs())
        .asString()
        .contains("c does not answer");
  }
}
