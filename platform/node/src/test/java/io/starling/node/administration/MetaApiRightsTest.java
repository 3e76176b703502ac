package io.starling.node.administration;

import static io.starling.node.testing.TestNode.outcome;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.Event;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the meta API does for those who may do everything but something, and for those who were
 * granted it by name, over real sockets.
 */
@Timeout(60)
@FullTier
class MetaApiRightsTest {

  private static final String SHOP = "com.shop";

  private static final String CONFIGURATION =
      """
      realms:
        - uri: com.shop
          authmethods: [wampcra, anonymous]
          groups: [{name: administrators}]
          users:
            - {username: root, password: of the root, groups: [administrators]}
            - {username: ann, password: of the ann}
            - {username: bob, password: of the bob}
            - {username: watch, password: of the watch}
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: [anonymous], authmethod: anonymous}
          grants:
            - {permissions: [wamp.call, wamp.register, wamp.subscribe, wamp.publish], roles: [administrators, ann], uri: "*"}
            - {permissions: [wamp.call], roles: [administrators], resources: [{uri: starling., match: prefix}]}
            - permissions: [wamp.call]
              roles: [administrators, ann]
              resources:
                - {uri: wamp.session.kill, match: prefix}
                - {uri: wamp.registration.remove_callee}
                - {uri: wamp.subscription.remove_subscriber}
            - {permissions: [wamp.call, wamp.register, wamp.subscribe, wamp.publish], roles: [ann], effect: deny, resources: [{uri: com.secret., match: prefix}]}
            - {permissions: [wamp.call, wamp.subscribe], roles: [watch], resources: [{uri: wamp., match: prefix}]}
            - {permissions: [wamp.call, wamp.subscribe], roles: [bob], uri: com.shop.buy}
        - {uri: com.open, security_enabled: false}
      """;

  @TempDir private Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws IOException {
    node = TestNode.start(directory, CONFIGURATION);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private WampClient join(String user) {
    return node.join(SHOP, Authentication.wampCra(user, "of the " + user));
  }

  private static long id(WampClient client) {
    return client.session().orElseThrow().id();
  }

  private static boolean isOpen(WampClient client) {
    return outcome(client, "wamp.session.count").startsWith("done");
  }

  @Test
  void onlyAdministratorsEndSessionsOfAdministrators() {
    WampClient root = join("root");
    WampClient ann = join("ann");
    long registration = root.register("com.shop.buy", call -> "bought").join().id();
    long subscription = root.subscribe("com.shop.sold", event -> {}).join().id();

    for (Object[] call :
        List.of(
            new Object[] {"wamp.session.kill", id(root)},
            new Object[] {"wamp.registration.remove_callee", registration, id(root)},
            new Object[] {"wamp.subscription.remove_subscriber", subscription, id(root)})) {
      Object[] args = List.of(call).subList(1, call.length).toArray();
      assertThat(outcome(ann, (String) call[0], args))
          .as((String) call[0])
          .startsWith("wamp.error.not_authorized")
          .contains("only administrators");
    }
    assertThat(outcome(ann, "wamp.session.kill_by_authid", "root")).isEqualTo("done[[]]");
    assertThat(outcome(ann, "wamp.session.kill_by_authrole", "administrators"))
        .isEqualTo("done[0]");
    join("bob");
    assertThat(outcome(ann, "wamp.session.kill_all")).as("bob's").isEqualTo("done[1]");
    assertThat(isOpen(root)).isTrue();
    assertThat(outcome(ann, "com.shop.buy")).isEqualTo("done[bought]");

    for (WampClient stranger : List.of(join("bob"), node.join(SHOP, Authentication.anonymous()))) {
      assertThat(outcome(stranger, "wamp.session.kill", id(root)))
          .startsWith("wamp.error.not_authorized");
    }
    WampClient other = join("root");
    assertThat(outcome(root, "wamp.session.kill", id(other))).isEqualTo("done[]");
    assertThat(outcome(root, "starling.session.kill", id(join("root")))).isEqualTo("done[]");
    assertThat(outcome(root, "wamp.session.kill", id(ann))).isEqualTo("done[]");
  }

  @Test
  void listsShowWhatTheCallerMayUse() {
    WampClient root = join("root");
    long shown = root.register("com.shop.buy", call -> "bought").join().id();
    long hidden = root.register("com.secret.plan", call -> "hush").join().id();
    long topic = root.subscribe("com.shop.sold", event -> {}).join().id();
    long secret =
        root.subscribe(
                SubscribeRequest.to("com.secret.").withMatch(MatchPolicy.PREFIX), event -> {})
            .join()
            .id();
    WampClient ann = join("ann");
    WampClient watch = join("watch");

    assertThat(outcome(ann, "wamp.registration.list"))
        .contains("exact=[" + shown + "]")
        .doesNotContain("" + hidden);
    assertThat(outcome(ann, "wamp.subscription.list"))
        .contains("" + topic)
        .doesNotContain("" + secret);
    assertThat(outcome(watch, "wamp.registration.list")).contains("" + shown, "" + hidden);
    assertThat(outcome(watch, "wamp.subscription.list")).contains("" + topic, "" + secret);
    for (String procedure : List.of("get", "list_callees", "count_callees")) {
      assertThat(outcome(ann, "wamp.registration." + procedure, shown)).startsWith("done");
      assertThat(outcome(ann, "wamp.registration." + procedure, hidden))
          .startsWith("wamp.error.no_such_registration");
      assertThat(outcome(watch, "wamp.registration." + procedure, hidden)).startsWith("done");
    }
    for (String procedure : List.of("get", "list_subscribers", "count_subscribers")) {
      assertThat(outcome(ann, "wamp.subscription." + procedure, topic)).startsWith("done");
      assertThat(outcome(ann, "wamp.subscription." + procedure, secret))
          .startsWith("wamp.error.no_such_subscription");
    }
    for (String how : List.of("lookup", "match")) {
      assertThat(outcome(ann, "wamp.registration." + how, "com.secret.plan"))
          .isEqualTo("done[null]");
      assertThat(outcome(watch, "wamp.registration." + how, "com.secret.plan"))
          .isEqualTo("done[" + hidden + "]");
      assertThat(outcome(ann, "wamp.registration." + how, "com.shop.buy"))
          .isEqualTo("done[" + shown + "]");
    }
    assertThat(outcome(ann, "wamp.subscription.match", "com.secret.plan")).isEqualTo("done[null]");
    assertThat(outcome(root, "starling.registration.list")).contains("com.secret.plan");
    assertThat(outcome(join("bob"), "wamp.registration.list"))
        .startsWith("wamp.error.not_authorized");
  }

  @Test
  void eventsNameWhatTheirReceiverMayUse() throws Exception {
    BlockingQueue<String> anns = new LinkedBlockingQueue<>();
    BlockingQueue<String> watchs = new LinkedBlockingQueue<>();
    join("ann").subscribe("wamp.registration.on_create", event -> anns.add(uri(event))).join();
    join("watch").subscribe("wamp.registration.on_create", event -> watchs.add(uri(event))).join();
    WampClient root = join("root");

    root.register("com.secret.plan", call -> "hush").join();
    root.register("com.shop.buy", call -> "bought").join();

    assertThat(watchs.poll(60, SECONDS)).isEqualTo("com.secret.plan");
    assertThat(watchs.poll(60, SECONDS)).isEqualTo("com.shop.buy");
    assertThat(anns.poll(60, SECONDS)).isEqualTo("com.shop.buy");
  }

  private static String uri(Event event) {
    return String.valueOf(((Map<?, ?>) event.args().getLast()).get("uri"));
  }

  @Test
  void whereThereIsNoSecurityEverythingIsShown() {
    WampClient one = node.join("com.open", Authentication.anonymous());
    WampClient other = node.join("com.open", Authentication.anonymous());
    long id = one.register("com.any", call -> "any").join().id();

    assertThat(outcome(other, "wamp.registration.list")).contains("" + id);
    assertThat(outcome(other, "wamp.session.kill", id(one))).isEqualTo("done[]");
  }
}
