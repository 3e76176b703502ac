package io.starling.bridge;

import static io.starling.bridge.TwoSites.OPEN;
import static io.starling.bridge.TwoSites.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.bridge.document.BridgeKind;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a bridge may do on its own side, and what it shows of its secrets. */
@Timeout(120)
@FullTier
class BridgeAccessTest {

  private static final String GUARDED =
      """
      realms:
        - uri: shop
          authmethods: [anonymous]
          users: [{username: gate}]
          sources: [{usernames: [anonymous], authmethod: anonymous}]
          grants:
            - {permissions: [wamp.register], roles: [anonymous], uri: com., match: prefix}
            - {permissions: [wamp.call], roles: [gate], uri: com.granted}
            - {permissions: [wamp.call, wamp.subscribe], roles: all, uri: com.denied, effect: deny}
      """;

  private static final String PROCEDURES = "'procedures': [{'uri': 'com.', 'match': 'prefix'}]";

  private static TwoSites sitesWithProcedures() {
    TwoSites sites = new TwoSites(GUARDED, OPEN);
    WampClient callee = join(sites.plant);
    for (String procedure : List.of("com.granted", "com.denied", "com.other")) {
      callee.register(procedure, _ -> "ok").join();
    }
    return sites;
  }

  @Test
  void aDenialToAllAppliesToTheBridge() {
    try (TwoSites sites = sitesWithProcedures()) {
      sites.open(PROCEDURES + ", 'topics': [{'uri': 'com.denied'}]");
      WampClient caller = join(sites.centre);

      assertThat(SmallNode.outcome(caller, "com.other")).isEqualTo("done[ok]");
      assertThat(SmallNode.outcome(caller, "com.denied")).contains("wamp.error.not_authorized");
      assertThat(sites.status().get("refused").toString()).contains("com.denied", "not_authorized");
    }
  }

  @Test
  void onlyAnEntryThatTheRemoteRouterKeepsRefusingIsBlocked() {
    String centre =
        """
        realms:
          - uri: shop
            authmethods: [anonymous]
            sources: [{usernames: [anonymous], authmethod: anonymous}]
            grants:
              - {permissions: [wamp.register, wamp.call], roles: [anonymous], uri: com.guarded}
              - {permissions: [wamp.publish], roles: [anonymous], uri: com.news.public}
        """;
    try (TwoSites sites = new TwoSites(OPEN, centre)) {
      join(sites.centre)
          .register(
              "com.guarded",
              _ -> {
                throw new WampException("wamp.error.not_authorized", "not your order");
              })
          .join();
      sites.open(
          """
          'topics': [{'uri': 'com.news.', 'match': 'prefix'}],
          'procedures': [{'uri': 'com.guarded', 'direction': 'in'},
                         {'uri': 'com.forbidden', 'direction': 'in'}]
          """);
      WampClient client = join(sites.plant);
      for (int call = 0; call < 5; call++) {
        assertThat(SmallNode.outcome(client, "com.guarded")).contains("not_authorized");
      }
      TwoSites.publish(client, "com.news.secret", 1);
      await().until(() -> sites.lost("refused") == 1);

      // This refusal is the last, so it is also reported last.
      assertThat(SmallNode.outcome(client, "com.forbidden")).contains("not_authorized");
      await().until(() -> sites.status().get("refused").toString().contains("com.forbidden"));

      assertThat((Map<?, ?>) sites.status().get("refused")).hasSize(1);
    }
  }

  @Test
  void runAsGivesTheBridgeExactlyTheCurrentPermissionsOfAUser() {
    try (TwoSites sites = sitesWithProcedures()) {
      sites.open(PROCEDURES + ", 'run_as': 'gate'");
      WampClient caller = join(sites.centre);
      assertThat(SmallNode.outcome(caller, "com.granted")).isEqualTo("done[ok]");
      assertThat(SmallNode.outcome(caller, "com.other")).contains("wamp.error.not_authorized");

      sites.root.call("starling.user.delete", "shop", "gate").join();

      sites.root.call("starling.user.add", "shop", Map.of("username", "gate")).join();
      Map<String, ?> grant =
          Map.of(
              "permissions", List.of("wamp.call"), "roles", List.of("gate"), "uri", "com.granted");
      sites.root.call("starling.grant.create", "shop", grant).join();

      await().until(() -> sites.status().toString().contains("run_as user gate was deleted"));
      assertThat(SmallNode.outcome(caller, "com.granted")).doesNotContain("done");
      sites.root.call("starling.bridge.resume", "b").join();
      await().until(() -> SmallNode.outcome(caller, "com.granted").equals("done[ok]"));
    }
  }

  @Test
  void secretsInUrlsAppearInNoAnswerOrAlarm() {
    try (TwoSites sites = new TwoSites(OPEN, OPEN)) {
      String url = BridgeTest.url(sites.centre).replace("//", "//ann:s3cret@") + "x?key=s3cret";
      String document = TwoSites.document(PROCEDURES).replace("wss://x", url);

      Object loaded = sites.root.call("starling.bridge.load", document).join().value();
      Map<String, String> alarm =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> TwoSites.alarm(sites.plant, "bridge_down"), all -> !all.isEmpty());

      Object shown = sites.root.call("starling.bridge.get", "b").join().value();
      Object listed = sites.root.call("starling.bridge.list").join().value();
      assertThat(List.of(loaded, alarm, shown, listed, sites.status()).toString())
          .contains("/wsx")
          .doesNotContain("s3cret");
      assertThatThrownBy(() -> new BridgeKind().check(document.replace("ws://", "http://")))
          .hasMessageContaining("must start with ws://")
          .hasMessageNotContaining("s3cret");
    }
  }
}
