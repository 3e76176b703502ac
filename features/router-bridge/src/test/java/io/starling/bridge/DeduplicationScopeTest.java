package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** All events of a bridge arrive under one user, but no publisher can suppress another's. */
@Timeout(120)
@FullTier
class DeduplicationScopeTest {

  private static final String REALM =
      """
      realms:
        - uri: shop
          relay_custom_attributes: [x_id, _x_id]
          authmethods: [anonymous, wampcra]
          users: [{username: ann, password: secret}, {username: bob, password: secret}]
          sources:
            - {usernames: [anonymous], authmethod: anonymous}
            - {usernames: all, authmethod: wampcra}
          grants:
            - {permissions: [wamp.publish, wamp.subscribe], roles: all, uri: com., match: prefix}
      """;

  private static void publish(WampClient client, String value, Map<String, Object> options) {
    client
        .publish(
            PublishRequest.to("com.t").withArgs(value).withAttributes(options).withAcknowledge())
        .join();
  }

  @Test
  void twoPublishersWithTheSameIdBothCross() {
    try (TwoSites sites = new TwoSites(REALM, REALM)) {
      sites.open("'authid': 'ann', 'password': 'secret', 'topics': [{'uri': 'com.t'}]");
      List<Object> arrived = TwoSites.values(sites.centre, "com.t");

      for (String user : List.of("ann", "bob")) {
        WampClient client = sites.plant.join("shop", Authentication.wampCra(user, "secret"));
        publish(client, user + " 1", Map.of("x_id", 1));
        publish(client, user + " 2", Map.of("x_id", "bridge:2", "x_via", List.of(5)));
        publish(client, user + " 3", Map.of("_x_id", "bridge:3"));
      }
      publish(TwoSites.join(sites.plant), "last", Map.of());

      await().until(() -> arrived.contains("last"));
      assertThat(arrived)
          .containsExactly("ann 1", "ann 2", "ann 3", "bob 1", "bob 2", "bob 3", "last");
    }
  }
}
