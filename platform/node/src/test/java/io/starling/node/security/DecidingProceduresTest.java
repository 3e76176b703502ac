package io.starling.node.security;

import static io.starling.node.testing.TestNode.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the clients whom a grant names can act as a dynamic authenticator or authorizer. */
@Timeout(120)
@FullTier
class DecidingProceduresTest {

  private static final String REALMS =
      """
      realms:
        - uri: base
          is_prototype: true
          authmethods: [wampcra, password]
          dynamic_authenticator: {procedure: app.login, authmethods: [password], timeout: 1m}
          dynamic_authorizers: [{roles: [guests], procedure: app.authorize, timeout: 1m}]
          groups: [{name: backend}, {name: guests}]
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: password}]
          grants:
            - {roles: [all], permissions: [wamp.register, wamp.call], uri: app., match: prefix}
            - {roles: [backend], permissions: [wamp.register], uri: app.login}
            - {roles: [backend], permissions: [wamp.register], uri: app.authorize}
        - uri: shop
          prototype_uri: base
          users:
            - {username: service, password: secret, groups: [backend]}
            - {username: customer, password: secret}
            - {username: guest, password: secret, groups: [guests]}
        - {uri: open, security_enabled: false}
        - uri: decided-in-open
          sources: [{usernames: all, authmethod: password}]
          groups: [{name: guests}]
          dynamic_authenticator: {procedure: app.login, realm: open, timeout: 1m}
      """;
  private static final Authentication ANN = Authentication.password("ann", "her password");

  private static TestNode first;
  private static TestNode second;
  private static WampClient admin;

  @BeforeAll
  static void start(@TempDir Path one, @TempDir Path two) throws IOException {
    first = TestNode.start(one, REALMS, TestNode.clustered("a"));
    second = TestNode.start(two, REALMS, TestNode.joining("b", first));
    admin = first.administrator();
  }

  @AfterAll
  static void stop() {
    second.close();
    first.close();
  }

  private static WampClient join(TestNode node, String user) {
    return node.join("shop", Authentication.wampCra(user, "secret"));
  }

  private static RegisterRequest pattern(String uri, MatchPolicy match) {
    return new RegisterRequest(uri, RegisterOptions.DEFAULT.withMatch(match));
  }

  private static String doctor() {
    return outcome(admin, "starling.doctor");
  }

  @ParameterizedTest
  @ValueSource(strings = {"app.login", "app.authorize"})
  void registeringNeedsAGrantOnTheExactUri(String procedure) {
    for (String user : List.of("customer", "guest")) {
      try (WampClient client = join(second, user)) {
        assertThatThrownBy(() -> client.register(procedure, _ -> true).join())
            .hasMessageContainingAll(
                "not_authorized", "a wamp.register grant on the exact URI " + procedure);
      }
      assertThat(outcome(admin, "starling.rbac.explain", "shop", user, "wamp.register", procedure))
          .contains("decision=deny", "allowed=false");
    }
    assertThat(
            outcome(admin, "starling.rbac.explain", "shop", "service", "wamp.register", procedure))
        .contains("decision=allow");
  }

  @ParameterizedTest
  @CsvSource({"app., PREFIX", "app.login, PREFIX", "app., WILDCARD"})
  void noNodeCallsAPatternRegistration(String uri, MatchPolicy match) {
    List<String> seen = new CopyOnWriteArrayList<>();
    try (WampClient customer = join(second, "customer");
        WampClient service = join(first, "service");
        WampClient guest = join(first, "guest")) {
      var registration =
          customer
              .register(
                  pattern(uri, match),
                  call -> {
                    seen.add(String.valueOf(call.procedure()));
                    return "backend";
                  })
              .join();
      await().until(() -> outcome(service, "app.login_help").equals("done[backend]"));

      for (TestNode node : List.of(first, second)) {
        assertThatThrownBy(() -> node.join("shop", ANN)).hasMessageContaining("its authenticator");
      }
      assertThat(outcome(guest, "other.procedure")).contains("authorization_failed");
      assertThat(seen).containsOnly("app.login_help");

      var login = service.register("app.login", _ -> "guests").join();
      assertThat(first.login("shop", ANN)).isEqualTo("welcome");

      login.unregister().join();
      registration.unregister().join();
      await().until(() -> outcome(service, "app.login_help").contains("no_such_procedure"));
    }
  }

  @Test
  void anOpenRealmCallsAPatternRegistration() {
    try (WampClient anyone = first.join("open", Authentication.anonymous())) {
      anyone.register(pattern("app.", MatchPolicy.PREFIX), _ -> "guests").join();

      assertThat(first.login("decided-in-open", ANN)).isEqualTo("welcome");
    }
  }

  @Test
  void anEarlierRegistrationEndsWhenAnotherRealmNamesItsProcedure() {
    String procedure = "app.partner.login";
    Map<String, Object> authenticator = Map.of("procedure", procedure, "realm", "shop");
    try (WampClient customer = join(second, "customer")) {
      customer.register(procedure, _ -> "backend").join();
      await().until(() -> outcome(admin, "starling.registration.list", "shop").contains(procedure));

      admin
          .call(
              "starling.realm.create",
              Map.of("uri", "partner", "dynamic_authenticator", authenticator))
          .join();

      await()
          .until(() -> !outcome(admin, "starling.registration.list", "shop").contains(procedure));
    } finally {
      admin.call("starling.realm.delete", "partner").join();
    }
  }

  @Test
  void theDoctorReportsAMissingGrantUntilItIsAdded() {
    assertThat(doctor()).isEqualTo("done[[]]");
    Map<String, Object> authorizer = Map.of("procedure", "app.decide");
    admin
        .call("starling.realm.create", Map.of("uri", "lacking", "dynamic_authorizer", authorizer))
        .join();

    assertThat(doctor()).contains("lacking: ", "wamp.register grant on the exact URI app.decide");

    Map<String, Object> grant =
        Map.of("roles", "anonymous", "permissions", List.of("wamp.register"), "uri", "app.decide");
    admin.call("starling.grant.create", "lacking", grant).join();
    assertThat(doctor()).isEqualTo("done[[]]");
  }
}
