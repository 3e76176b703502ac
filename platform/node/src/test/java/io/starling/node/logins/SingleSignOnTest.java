package io.starling.node.logins;

import static io.starling.node.testing.TestNode.outcome;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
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
 * Users whose passwords are kept by a single sign-on realm, over real sockets: {@code sue} is one
 * in two realms, and somebody else of her name has a password of her own in the second.
 */
@Timeout(60)
@FullTier
class SingleSignOnTest {

  private static final String SSO = "com.sso";
  private static final String SHOP = "com.shop";
  private static final String BANK = "com.bank";
  private static final String CLUB = "com.club";

  private static final String CONFIGURATION =
      """
      realms:
        - uri: com.sso
          is_sso_realm: true
          groups: [{name: administrators}]
          users:
            - {username: root, password: of the root, groups: [administrators]}
            - {username: sue, password: of the sue}
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {permissions: [wamp.call], roles: [administrators], resources: [{uri: starling., match: prefix}]}
        - uri: com.shop
          sso_realm_uri: com.sso
          authmethods: [wampcra, ticket]
          groups: [{name: administrators}]
          users:
            - {username: admin, password: of the admin, groups: [administrators]}
            - {username: sue, sso_realm_uri: com.sso}
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: ticket}]
          grants:
            - {permissions: [wamp.call], roles: [administrators], resources: [{uri: starling., match: prefix}]}
            - {permissions: [wamp.call], roles: all, resources: [{uri: starling.user.change_password}, {uri: starling.ticket., match: prefix}]}
            - {permissions: [starling.issue], roles: all, resources: [{uri: starling.ticket.scope., match: prefix}]}
            - {permissions: [wamp.call], roles: all, uri: "*"}
        - uri: com.bank
          sso_realm_uri: com.sso
          authmethods: [wamp-scram]
          users: [{username: sue, sso_realm_uri: com.sso}]
          sources: [{usernames: all, authmethod: wamp-scram}]
          grants: [{permissions: [wamp.call], roles: all, uri: "*"}]
        - uri: com.club
          sso_realm_uri: com.sso
          users: [{username: sue, password: of another sue}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.call], roles: all, uri: "*"}]
      """;

  @TempDir private Path directory;
  private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();
  private TestNode node;

  @BeforeEach
  void start() throws IOException {
    node = TestNode.start(directory, CONFIGURATION);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static Authentication with(String user, String password) {
    return Authentication.wampCra(user, password);
  }

  private WampClient admin(String realm, String user) {
    return node.join(realm, with(user, "of the " + user));
  }

  private String end() throws InterruptedException {
    return String.valueOf(ends.poll(60, SECONDS));
  }

  @Test
  void usersChangeTheirPasswordFromEveryRealm() throws Exception {
    WampClient sue = node.join(SHOP, with("sue", "of the sue"));
    node.join(SHOP, with("sue", "of the sue"), ends);

    assertThat(outcome(sue, "starling.user.change_password", "sue", "another one", "not hers"))
        .startsWith("starling.error.bad_password");
    assertThat(outcome(sue, "starling.user.change_password", "sue", "another one"))
        .startsWith("wamp.error.invalid_argument");
    assertThat(outcome(sue, "starling.user.change_password", "sue", "another one", "of the sue"))
        .isEqualTo("done[]");

    assertThat(end()).contains("starling.user.credentials_changed");
    assertThat(sue.session()).as("that which has changed it stays").isPresent();
    assertThat(node.login(SHOP, with("sue", "another one"))).isEqualTo("welcome");
    assertThat(node.login(SSO, with("sue", "another one"))).isEqualTo("welcome");
    assertThat(node.login(BANK, Authentication.scram("sue", "another one")))
        .as("the methods of all her realms are thought of")
        .isEqualTo("welcome");
    assertThat(node.login(SHOP, with("sue", "of the sue")))
        .startsWith("wamp.error.authentication_denied");
    assertThat(node.login(CLUB, with("sue", "of another sue"))).isEqualTo("welcome");
  }

  @Test
  void whatAMemberRealmCannotResetIsRefused() {
    WampClient admin = admin(SHOP, "admin");
    for (Object[] args :
        List.of(
            new Object[] {"user.change_password", "sue", "reset by admin"},
            new Object[] {"user.update", "sue", Map.of("password", "reset by admin")},
            new Object[] {
              "user.update", "sue", Map.of("authorized_keys", List.of("ab".repeat(32)))
            })) {
      assertThat(outcome(admin, "starling." + args[0], args[1], args[2]))
          .startsWith("wamp.error.invalid_argument")
          .contains("com.sso");
    }
    assertThat(outcome(admin, "starling.user.update", "sue", Map.of("meta", Map.of("floor", 3))))
        .startsWith("done");
    assertThat(node.login(SHOP, with("sue", "of the sue"))).isEqualTo("welcome");

    assertThat(outcome(admin(SSO, "root"), "starling.user.change_password", "sue", "reset by root"))
        .isEqualTo("done[]");
    assertThat(node.login(SHOP, with("sue", "reset by root"))).isEqualTo("welcome");
  }

  @Test
  void whoIsDisabledInTheSingleSignOnRealmIsOutEverywhere() throws Exception {
    for (String way : List.of("disable", "delete")) {
      BlockingQueue<String> others = new LinkedBlockingQueue<>();
      WampClient another = node.join(CLUB, with("sue", "of another sue"), others);
      WampClient sue = node.join(SHOP, with("sue", "of the sue"), ends);
      Object ticket =
          ((Map<?, ?>)
                  sue.call(
                          CallRequest.to("starling.ticket.issue")
                              .withKwargs(Map.of("allow_sso", false)))
                      .join()
                      .args()
                      .getFirst())
              .get("ticket");
      WampClient root = admin(SSO, "root");

      assertThat(outcome(root, "starling.user." + way, "sue")).isEqualTo("done[]");

      assertThat(end()).contains("starling.user." + way + "d");
      assertThat(node.login(SHOP, with("sue", "of the sue")))
          .startsWith("wamp.error.authentication_denied");
      assertThat(outcome(another, "wamp.session.count")).startsWith("done");
      assertThat(others).as("who has only the name is another").isEmpty();
      if (way.equals("disable")) {
        outcome(root, "starling.user.enable", "sue");
        assertThat(node.login(SHOP, Authentication.ticket("sue", String.valueOf(ticket))))
            .as("tickets of all realms are gone")
            .startsWith("wamp.error.authentication_denied");
      }
    }
  }

  @Test
  void whoIsDisabledInAMemberRealmIsOutThereOnly() throws Exception {
    BlockingQueue<String> others = new LinkedBlockingQueue<>();
    node.join(SHOP, with("sue", "of the sue"), ends);
    WampClient there = node.join(SSO, with("sue", "of the sue"), others);

    assertThat(outcome(admin(SHOP, "admin"), "starling.user.disable", "sue")).isEqualTo("done[]");

    assertThat(end()).contains("starling.user.disabled");
    assertThat(there.session()).isPresent();
    assertThat(others).isEmpty();
    assertThat(node.login(SSO, with("sue", "of the sue"))).isEqualTo("welcome");
    assertThat(node.login(SHOP, with("sue", "of the sue")))
        .startsWith("wamp.error.authentication_denied");
  }
}
