package io.starling.node.administration;

import static io.starling.node.testing.TestNode.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What opens with the grants that teams give to all users, over real sockets: to change one's own
 * password, and to have tickets.
 */
@Timeout(60)
@FullTier
class OrdinaryUsersTest {

  private static final String SHOP = "com.shop";

  private static final String CONFIGURATION =
      """
      realms:
        - uri: com.shop
          authmethods: [wampcra, ticket, password, anonymous]
          groups: [{name: administrators}]
          users:
            - {username: root, password: of the root, groups: [administrators]}
            - {username: ann, password: of the ann}
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: password}
            - {usernames: [anonymous], authmethod: anonymous}
          grants:
            - {permissions: [wamp.call], roles: [administrators], resources: [{uri: starling., match: prefix}]}
            - {permissions: [wamp.call], roles: all, resources: [{uri: starling.user.change_password}, {uri: starling.ticket., match: prefix}]}
            - {permissions: [wamp.call], roles: all, uri: "*"}
        - uri: com.other
          groups: [{name: administrators}]
          users: [{username: eve, password: of the eve, groups: [administrators]}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {permissions: [wamp.call], roles: [administrators], resources: [{uri: starling., match: prefix}]}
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

  private WampClient join(String realm, Authentication authentication) {
    return node.join(realm, authentication);
  }

  private WampClient join(String realm, String user) {
    return join(realm, Authentication.wampCra(user, "of the " + user));
  }

  @Test
  void nobodyButAdministratorsSetsPasswordsOfOthers() {
    for (WampClient client :
        List.of(
            join(SHOP, "ann"), join(SHOP, Authentication.anonymous()), join("com.other", "eve"))) {
      for (Object[] args :
          List.of(
              new Object[] {SHOP, "root", "mine now"},
              new Object[] {"root", "mine now"},
              new Object[] {"root", "mine now", "of the root"})) {
        assertThat(outcome(client, "starling.user.change_password", args))
            .matches("(wamp.error.not_authorized|starling.error.no_such_user) .*");
      }
    }
    HttpAdmin ann = HttpAdmin.basic(node.node().listeners(), SHOP, "ann", "of the ann");
    assertThat(
            ann.tells(
                "POST",
                "/realms/com.shop/users/root/change_password",
                Map.of("new_password", "mine now")))
        .startsWith("403 {\"code\":\"not_authorized\"")
        .contains("starling.user.update");

    assertThat(join(SHOP, "root").session()).as("the password is what it was").isPresent();
    assertThat(
            outcome(
                join(SHOP, "ann"),
                "starling.user.change_password",
                "ann",
                "another one",
                "of the ann"))
        .startsWith("done");
    join(SHOP, Authentication.wampCra("ann", "another one"));
    assertThat(outcome(join(SHOP, "root"), "starling.user.change_password", "ann", "of the ann"))
        .startsWith("done");
    join(SHOP, "ann");
  }

  @Test
  void nobodyButAdministratorsSeesTicketsOfOthers() {
    WampClient ann = join(SHOP, "ann");
    assertThat(outcome(ann, "starling.ticket.list")).isEqualTo("done[[]]");
    for (WampClient client :
        List.of(ann, join(SHOP, Authentication.anonymous()), join("com.other", "eve"))) {
      assertThat(outcome(client, "starling.ticket.list", SHOP, "root"))
          .startsWith("wamp.error.not_authorized");
    }
    assertThat(outcome(join(SHOP, "root"), "starling.ticket.list", "ann")).isEqualTo("done[[]]");
  }
}
