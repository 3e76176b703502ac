package io.starling.node.administration;

import static io.starling.node.testing.WatchedClient.DONE;
import static io.starling.node.testing.WatchedClient.NOT_AUTHORIZED;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.TestNode;
import io.starling.node.testing.WatchedClient;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What is changed on one node of a cluster holds for sessions that are open on another one. Each
 * test has realms of its own in the same cluster.
 */
@Timeout(60)
@FullTier
class LiveSessionsTest {

  /** A realm in which Ann and Bob have all rights by their group. */
  private static final String REALM =
      """
        - uri: com.%s
          authmethods: [wampcra, ticket]
          groups: [{name: staff}]
          users:
            - {username: ann, password: of ann, groups: [staff]}
            - {username: bob, password: of bob, groups: [staff]}
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: ticket}]
          grants:
            - {permissions: [wamp.call], roles: [staff], uri: "*"}
            - {permissions: [wamp.publish], roles: [staff], uri: "*"}
            - {permissions: [wamp.subscribe], roles: [staff], uri: "*"}
            - {permissions: [wamp.register], roles: [staff], uri: "*"}
            - {permissions: [starling.issue], roles: [staff], uri: "*"}
      """;

  /** Realms whose rights or users are those of others. */
  private static final String RELATED =
      """
        - uri: com.prototype
          is_prototype: true
          groups: [{name: staff}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - permissions: [wamp.call, wamp.publish, wamp.subscribe, wamp.register]
              roles: [staff]
              uri: "*"
        - uri: com.open
          security_enabled: false
        - uri: com.heir
          prototype_uri: com.prototype
          users: [{username: ann, password: of ann, groups: [staff]}]
        - uri: com.sso
          is_sso_realm: true
          users: [{username: ann, password: of ann}, {username: bob, password: of bob}]
        - uri: com.guest
          sso_realm_uri: com.sso
          users: [{username: ann, sso_realm_uri: com.sso}, {username: bob, sso_realm_uri: com.sso}]
          sources: [{usernames: all, authmethod: wampcra}]
      """;

  @TempDir private static Path directory;

  /** Where everything is changed. */
  private static TestNode here;

  /** Where the sessions are. */
  private static TestNode there;

  private static WampClient admin;

  @BeforeAll
  static void start() throws IOException {
    String realms =
        Stream.of(
                "grants",
                "member",
                "group",
                "users",
                "password",
                "tickets",
                "keys",
                "deleted",
                "closed",
                "sources",
                "locked",
                "limits")
            .map(REALM::formatted)
            .collect(joining());
    here = node("a", "realms:\n" + realms + RELATED);
    there = node("b", "", "cluster.join=" + here.node().listeners().get("cluster").getFirst());
    admin = here.administrator();
  }

  private static TestNode node(String name, String realms, String... more) throws IOException {
    Stream<String> settings =
        Stream.of(
            "node.name=" + name,
            "cluster.name=test",
            "cluster.secret=0123456789abcdef",
            "listeners.cluster.bind=127.0.0.1:0",
            "security.lockout.first=15m");
    return TestNode.start(
        Files.createDirectory(directory.resolve(name)),
        realms,
        Stream.concat(settings, Stream.of(more)).toArray(String[]::new));
  }

  @AfterAll
  static void stop() {
    there.close();
    here.close();
  }

  // ---------------------------------------------------------------------------- rights

  @Test
  void aRevokedGrantEndsWhatItHasAllowedAndNothingElse() throws Exception {
    WatchedClient ann = join("com.grants", "ann");
    ann.subscribe("com.shop.news");
    ann.register("com.shop.order");

    revoke("wamp.subscribe");
    assertThat(ann.next()).isEqualTo("lost subscription com.shop.news");
    assertThat(ann.subscribe("com.shop.news")).isEqualTo(NOT_AUTHORIZED);

    revoke("wamp.register");
    assertThat(ann.next()).isEqualTo("lost registration com.shop.order");
    assertThat(ann.register("com.shop.order")).isEqualTo(NOT_AUTHORIZED);
    assertThat(ann.publish()).isEqualTo(DONE);

    revoke("wamp.publish");
    awaitThat(ann::publish, NOT_AUTHORIZED);
    assertThat(ann.call("wamp.session.count")).isEqualTo(DONE);

    revoke("wamp.call");
    awaitThat(() -> ann.call("wamp.session.count"), NOT_AUTHORIZED);
    assertThat(ann.hasNews()).as("the session ends").isFalse();
  }

  private static void revoke(String permission) {
    change(
        "starling.grant.revoke",
        "com.grants",
        Map.of("permissions", List.of(permission), "roles", List.of("staff"), "uri", "*"));
  }

  @Test
  void whoLeavesAGroupLosesItsRights() throws Exception {
    WatchedClient bob = join("com.member", "bob");

    join("com.member", "ann")
        .assertLosesAllRights(
            () -> change("starling.user.remove_group", "com.member", "ann", "staff"));

    assertThat(bob.publish()).isEqualTo(DONE);
  }

  @Test
  void aDeletedGroupTakesItsRightsAlong() throws Exception {
    join("com.group", "ann")
        .assertLosesAllRights(() -> change("starling.group.delete", "com.group", "staff"));
  }

  @Test
  void theRightsOfAPrototypeEndInItsHeirs() throws Exception {
    join("com.heir", "ann")
        .assertLosesAllRights(
            () ->
                change(
                    "starling.grant.revoke",
                    "com.prototype",
                    Map.of(
                        "permissions",
                        List.of("wamp.call", "wamp.publish", "wamp.subscribe", "wamp.register"),
                        "roles",
                        List.of("staff"),
                        "uri",
                        "*")));
  }

  @Test
  void whenSecurityIsSwitchedOnOnlyGrantsCount() throws Exception {
    new WatchedClient(there, "com.open", Authentication.anonymous())
        .assertLosesAllRights(() -> change("starling.realm.security.enable", "com.open"));
  }

  // ---------------------------------------------------------------------------- users

  @Test
  void theSessionsOfADisabledOrDeletedUserEnd() throws Exception {
    WatchedClient ann = join("com.users", "ann");
    WatchedClient bob = join("com.users", "bob");

    change("starling.user.disable", "com.users", "ann");
    change("starling.user.delete", "com.users", "bob");

    assertThat(ann.next()).contains("starling.user.disabled");
    assertThat(bob.next()).contains("starling.user.deleted");
    assertThat(login("com.users", "ann")).startsWith("wamp.error.authentication_denied");
    assertThat(login("com.users", "bob")).startsWith("wamp.error.authentication_denied");
  }

  @Test
  void usersOfASingleSignOnRealmLeaveAllRealms() throws Exception {
    WatchedClient ann = join("com.guest", "ann");
    WatchedClient bob = join("com.guest", "bob");

    change("starling.user.disable", "com.sso", "ann");
    change("starling.user.change_password", "com.sso", "bob", "another one");

    assertThat(ann.next()).contains("starling.user.disabled");
    assertThat(bob.next()).contains("starling.user.credentials_changed");
  }

  @Test
  void anotherPasswordEndsAllSessionsButTheOneThatSetsIt() throws Exception {
    WatchedClient ann = join("com.password", "ann");
    change(
        "starling.grant.create",
        "com.password",
        Map.of(
            "permissions",
            List.of("wamp.call"),
            "roles",
            List.of("ann"),
            "uri",
            "starling.user.change_password"));
    HttpAdmin requests = HttpAdmin.basic(there.node().listeners(), "com.password", "ann", "of ann");
    assertThat(requests.get("/session").statusCode()).isEqualTo(200);
    WampClient changer = here.join("com.password", Authentication.wampCra("ann", "of ann"));

    changer.call("starling.user.change_password", "ann", "another one", "of ann").join();

    assertThat(ann.next()).contains("starling.user.credentials_changed");
    awaitThat(() -> String.valueOf(requests.get("/session").statusCode()), "401");
    assertThat(login("com.password", "ann")).startsWith("wamp.error.authentication_denied");
    assertThat(there.login("com.password", Authentication.wampCra("ann", "another one")))
        .isEqualTo("welcome");
    assertThat(TestNode.outcome(changer, "wamp.session.count")).startsWith("done");
  }

  // ---------------------------------------------------------------------------- tickets and keys

  @Test
  void aRevokedTicketEndsItsSessions() throws Exception {
    WatchedClient ann = join("com.tickets", "ann");
    Authentication ticket = ann.ticket();
    WatchedClient byTicket = new WatchedClient(there, "com.tickets", ticket);

    change("starling.ticket.revoke_all", "com.tickets", "ann");

    assertThat(byTicket.next()).contains("starling.ticket.revoked");
    assertThat(there.login("com.tickets", ticket)).startsWith("wamp.error.authentication_denied");
    assertThat(ann.call("wamp.session.count")).isEqualTo(DONE);
  }

  @Test
  void aReplacedKeyIsGoodUntilItIsRevoked() throws Exception {
    Authentication byOldKey = join("com.keys", "ann").ticket();
    WatchedClient ann = new WatchedClient(there, "com.keys", byOldKey);
    awaitThat(() -> String.valueOf(keys(here).size()), "1");
    Object old = keys(here).getFirst();

    change("starling.key.rotate", "com.keys");
    awaitThat(() -> String.valueOf(keys(there).size()), "2");
    Authentication byNewKey = join("com.keys", "bob").ticket();
    assertThat(there.login("com.keys", byOldKey)).isEqualTo("welcome");

    change("starling.key.revoke", "com.keys", old);
    assertThat(ann.next()).contains("starling.ticket.revoked");
    assertThat(there.login("com.keys", byOldKey)).startsWith("wamp.error.authentication_denied");
    assertThat(there.login("com.keys", byNewKey)).isEqualTo("welcome");
  }

  /** The ids of the signing keys that a node has. */
  private static List<?> keys(TestNode node) {
    Map<?, ?> set =
        (Map<?, ?>)
            node.join("com.keys", Authentication.wampCra("bob", "of bob"))
                .call("starling.key.jwks")
                .join()
                .value();
    return ((List<?>) set.get("keys")).stream().map(key -> ((Map<?, ?>) key).get("kid")).toList();
  }

  // ---------------------------------------------------------------------------- realms

  @Test
  void theSessionsOfADeletedRealmEnd() throws Exception {
    WatchedClient ann = join("com.deleted", "ann");

    admin
        .call(
            CallRequest.to("starling.realm.delete")
                .withArgs("com.deleted")
                .withKwargs(Map.of("force", true)))
        .join();

    assertThat(ann.next()).contains("wamp.close.close_realm");
    assertThat(login("com.deleted", "ann")).startsWith("wamp.error.no_such_realm");
  }

  @Test
  void aRealmThatIsClosedLetsNobodyInAndKeepsWhoIsThere() {
    WatchedClient ann = join("com.closed", "ann");

    change("starling.realm.update", "com.closed", Map.of("allow_connections", false));

    awaitThat(() -> error(login("com.closed", "bob")), "wamp.error.authentication_failed");
    assertThat(ann.publish()).isEqualTo(DONE);
  }

  @Test
  void aDeletedSourceLetsNobodyInAndKeepsWhoIsThere() {
    WatchedClient ann = join("com.sources", "ann");

    change("starling.source.delete", "com.sources", "all", "0.0.0.0/0", "wampcra");

    awaitThat(() -> error(login("com.sources", "bob")), "wamp.error.no_matching_auth_method");
    assertThat(ann.publish()).isEqualTo(DONE);
  }

  @Test
  void aLockOutHoldsOnAllNodesAndKeepsWhoIsThere() {
    WatchedClient ann = join("com.locked", "ann");

    for (int i = 0; i < 10; i++) {
      assertThat(here.login("com.locked", Authentication.wampCra("ann", "a guess")))
          .startsWith("wamp.error.authentication_denied");
    }

    awaitThat(() -> error(login("com.locked", "ann")), "wamp.error.authentication_failed");
    assertThat(login("com.locked", "bob")).isEqualTo("welcome");
    assertThat(ann.publish()).isEqualTo(DONE);
  }

  @Test
  void aNewLimitHoldsForOpenSessions() {
    WatchedClient ann = join("com.limits", "ann");
    ann.subscribe("com.shop.news");
    ann.subscribe("com.shop.more");

    change(
        "starling.realm.update",
        "com.limits",
        Map.of("limits", Map.of("subscriptions_per_session", 1, "sessions_per_user", 1)));

    // Each attempt needs a new topic, because repeating a subscription always succeeds.
    AtomicInteger attempts = new AtomicInteger();
    awaitThat(
        () -> ann.subscribe("com.shop.topic" + attempts.incrementAndGet()),
        "starling.error.limit_exceeded");
    awaitThat(() -> error(login("com.limits", "ann")), "starling.error.limit_exceeded");
    assertThat(ann.hasNews()).as("the session loses what it has").isFalse();
  }

  private static WatchedClient join(String realm, String user) {
    return new WatchedClient(there, realm, Authentication.wampCra(user, "of " + user));
  }

  private static String login(String realm, String user) {
    return there.login(realm, Authentication.wampCra(user, "of " + user));
  }

  /** The error of a refused login, without what it says. */
  private static String error(String outcome) {
    return outcome.split(" ", 2)[0];
  }

  private static void change(String procedure, Object... args) {
    admin.call(procedure, args).join();
  }

  private static void awaitThat(Supplier<String> outcome, String expected) {
    await().pollInterval(Duration.ofMillis(10)).until(() -> outcome.get().equals(expected));
  }
}
