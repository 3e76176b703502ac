package io.starling.node.administration;

import static io.starling.node.testing.TestNode.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a grant on all URIs does not cover. The router, explain and why must agree on it. */
@Timeout(120)
@FullTier
class NamedGrantsTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          authmethods: [wampcra, password]
          dynamic_authenticator: {procedure: app.login, authmethods: [password], timeout: 1m}
          dynamic_authorizers: [{roles: [guests], procedure: app.authorize, timeout: 1m}]
          groups: [{name: guests}]
          users:
            - {username: service, password: secret}
            - {username: wide, password: secret}
            - {username: prefixed, password: secret}
            - {username: named, password: secret}
            - {username: guest, password: secret, groups: [guests]}
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: password}
          grants:
            - {roles: [service], permissions: [wamp.register], uri: app., match: prefix}
            - {roles: [service], permissions: [wamp.register], uri: app.login}
            - {roles: [service], permissions: [wamp.register], uri: app.authorize}
            - {roles: [service], permissions: [wamp.register], uri: app.partner.login}
            - {roles: [wide], permissions: [wamp.call, wamp.subscribe], uri: "*"}
            - {roles: [prefixed], permissions: [wamp.call], uri: app., match: prefix}
            - roles: [named]
              permissions: [wamp.call]
              resources:
                - {uri: app.login}
                - {uri: app.authorize}
                - {uri: wamp., match: prefix}
                - {uri: starling., match: prefix}
            - {roles: [named], permissions: [wamp.subscribe], uri: starling., match: prefix}
        - {uri: open, security_enabled: false}
      """;

  private static TestNode node;
  private static WampClient admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, REALMS);
    admin = node.administrator();
    WampClient service = join("service");
    service.register("app.login", _ -> Map.of("roles", List.of("guests"))).join();
    service.register("app.authorize", _ -> true).join();
    service.register("app.partner.login", _ -> "a secret").join();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static WampClient join(String user) {
    return node.join("shop", Authentication.wampCra(user, "secret"));
  }

  private static Object decision(String user, String permission, String uri) {
    Object answer =
        admin.call("starling.rbac.explain", "shop", user, permission, uri).join().value();
    return ((Map<?, ?>) answer).get("decision");
  }

  private static String why(String user, String procedure) {
    return outcome(admin, "starling.why.call", "shop", procedure, user);
  }

  /** A surplus keyword keeps a built-in procedure from doing anything. */
  private static String call(String user, String procedure) {
    try (WampClient client = join(user)) {
      return client
          .call(CallRequest.to(procedure).withKwargs(Map.of("surplus", true)))
          .handle((_, error) -> String.valueOf(error))
          .join();
    }
  }

  private static void assertRefused(String user, String procedure, String missing) {
    assertThat(call(user, procedure)).contains("not_authorized", missing);
    assertThat(decision(user, "wamp.call", procedure)).isEqualTo("deny");
    assertThat(why(user, procedure)).contains("--permission wamp.call --uri " + procedure);
  }

  private static void assertAdmitted(String user, String procedure, String decision) {
    assertThat(call(user, procedure)).doesNotContain("not_authorized");
    assertThat(decision(user, "wamp.call", procedure)).isEqualTo(decision);
    assertThat(why(user, procedure)).doesNotContain("starling grant create");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wamp.session.kill",
        "wamp.session.kill_all",
        "wamp.session.kill_by_authid",
        "wamp.session.kill_by_authrole",
        "wamp.session.modify_details",
        "wamp.registration.remove_callee",
        "wamp.subscription.remove_subscriber",
        "starling.retained.clear"
      })
  void actingOnOtherUsersNeedsANamedGrantOrTheAuthorizersApproval(String procedure) {
    assertRefused("wide", procedure, "names " + procedure + " or its namespace");
    assertAdmitted("named", procedure, "allow");
    assertAdmitted("guest", procedure, "ask");
  }

  @ParameterizedTest
  @ValueSource(strings = {"starling.session.reauthorize", "starling.user.list"})
  void noAuthorizerReplacesAnAdministratorsGrant(String procedure) {
    assertRefused("wide", procedure, "names " + procedure + " or its namespace");
    assertRefused("guest", procedure, "names " + procedure + " or its namespace");
    assertAdmitted("named", procedure, "allow");
  }

  @ParameterizedTest
  @CsvSource({
    "wide, wamp.session.count",
    "wide, starling.session.self",
    "prefixed, starling.topic.list"
  })
  void otherBuiltInProceduresNeedNoNamedGrant(String user, String procedure) {
    assertAdmitted(user, procedure, "allow");
  }

  @Test
  void aRealmWithoutSecurityNeedsNoGrant() {
    WampClient client = node.join("open", Authentication.anonymous());

    assertThat(outcome(client, "wamp.session.kill_all")).isEqualTo("done[0]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"app.login", "app.authorize"})
  void anAuthenticatorOrAuthorizerNeedsAGrantOnItsExactUri(String procedure) {
    for (String user : List.of("wide", "prefixed", "guest")) {
      assertRefused(user, procedure, "the exact URI " + procedure);
    }
    assertAdmitted("named", procedure, "allow");
    assertThat(call("service", procedure))
        .as("a user without a covering grant learns nothing")
        .endsWith("may not call " + procedure);
    assertThat(node.login("shop", Authentication.password("ann", "any"))).doesNotContain("error");
  }

  @Test
  void theAuthenticatorOfAnotherRealmIsProtectedWhileThatRealmNamesIt() {
    String procedure = "app.partner.login";
    Map<String, Object> authenticator = Map.of("procedure", procedure, "realm", "shop");
    try (WampClient open = join("prefixed")) {
      assertThat(outcome(open, procedure)).isEqualTo("done[a secret]");

      admin
          .call(
              "starling.realm.create",
              Map.of("uri", "partner", "dynamic_authenticator", authenticator))
          .join();
      assertThat(outcome(open, procedure)).contains("not_authorized");
      assertRefused("prefixed", procedure, "the exact URI " + procedure);

      admin.call("starling.realm.delete", "partner").join();
      assertThat(outcome(open, procedure)).isEqualTo("done[a secret]");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "starling.operator.login.refused, EXACT",
    "starling.operator., PREFIX",
    "starling.operator, PREFIX",
    "starling.operator..refused, WILDCARD"
  })
  void aSubscriptionToSecurityEventsNeedsTheGrantToReadTheAuditLog(String uri, MatchPolicy match) {
    SubscribeRequest request = SubscribeRequest.to(uri).withMatch(match);
    for (String user : List.of("wide", "guest")) {
      try (WampClient client = join(user)) {
        assertThatThrownBy(() -> client.subscribe(request, _ -> {}).join())
            .hasMessageContainingAll("not_authorized", "names starling.audit.read");
        client
            .subscribe(SubscribeRequest.to("starling.").withMatch(MatchPolicy.PREFIX), _ -> {})
            .join();
      }
    }
    try (WampClient auditor = join("named")) {
      auditor.subscribe(request, _ -> {}).join();
    }
  }

  @ParameterizedTest
  @CsvSource({"wide, deny", "guest, deny", "named, allow"})
  void anExplanationKnowsTheSecondGrantOfSecurityEvents(String user, String decision) {
    assertThat(decision(user, "wamp.subscribe", "starling.operator.login.refused"))
        .isEqualTo(decision);
  }
}
