package io.starling.node.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Diagnosis for users whose groups come from a token or a dynamic authenticator. */
@FullTier
class ExternalUserDiagnosisTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          authmethods: [wampcra, ticket, oauth2]
          oauth2_issuers:
            - issuer: https://login.example.com
              jwks_uri: http://127.0.0.1:1/keys?token=secret
              audiences: [shop]
              groups_claim: roles
              role_mapping: {employee: staff}
          dynamic_authenticator: {procedure: com.login, authmethods: [ticket]}
          groups: [{name: staff}, {name: customers}]
          users:
            - {username: service, password: secret}
            - {username: namesake, groups: [staff]}
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: ticket}]
          grants:
            - {roles: [service], permissions: [wamp.register, wamp.subscribe], uri: com., match: prefix}
            - {roles: [service], permissions: [wamp.register], uri: com.login}
            - {roles: [staff], permissions: [wamp.call, wamp.publish], uri: com.refund}
      """;

  private static TestNode one;
  private static TestNode other;
  private static WampClient administrator;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    one =
        TestNode.start(
            Files.createDirectory(directory.resolve("a")), REALMS, TestNode.clustered("a"));
    other =
        TestNode.start(
            Files.createDirectory(directory.resolve("b")), REALMS, TestNode.joining("b", one));
    administrator = one.administrator();
    WampClient service = one.join("shop", Authentication.wampCra("service", "secret"));
    // The ticket is the name of the group that the client gets.
    service.register("com.login", call -> ((Map<?, ?>) call.args().get(2)).get("ticket")).join();
    service.register("com.refund", _ -> "refunded").join();
    service.subscribe("com.refund", _ -> {}).join();
    await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions()
        .until(
            () -> other.login("shop", Authentication.ticket("first", "staff")).equals("welcome"));
  }

  @AfterAll
  static void stop() {
    other.close();
    one.close();
  }

  private static WampClient logIn(String name, String group) {
    return other.join("shop", Authentication.ticket(name, group));
  }

  private static Object ask(String procedure, Map<String, Object> keywords, Object... args) {
    CallRequest request =
        CallRequest.to("starling." + procedure).withArgs(args).withKwargs(keywords);
    return administrator.call(request).join().args().getFirst();
  }

  private static Map<?, ?> whyCall(String user, Map<String, Object> keywords) {
    return (Map<?, ?>) ask("why.call", keywords, "shop", "com.refund", user);
  }

  private static Map<?, ?> tryCall(Map<String, Object> keywords) {
    return (Map<?, ?>) ask("try.call", keywords, "shop", "com.refund");
  }

  @Test
  void theGroupsOfTheOpenSessionDecide() {
    assertThat(TestNode.outcome(logIn("zoe", "customers"), "com.refund"))
        .contains("not_authorized");
    logIn("sam", "staff");

    assertThat(whyCall("zoe", Map.of()).get("arrives")).isEqualTo(false);
    assertThat(whyCall("zoe", Map.of()).get("verdict"))
        .asString()
        .contains("no grant", "customers");
    assertThat(whyCall("sam", Map.of()).get("arrives")).isEqualTo(true);
    assertThat(tryCall(Map.of("user", "zoe")).get("error")).isEqualTo("wamp.error.not_authorized");
    assertThat(tryCall(Map.of("user", "sam")).get("args")).isEqualTo(List.of("refunded"));
  }

  @Test
  void aRenewalChangesTheGroups() {
    WampClient lee = logIn("lee", "customers");
    assertThat(whyCall("lee", Map.of()).get("arrives")).isEqualTo(false);

    lee.call("starling.session.renew", "staff").join();

    assertThat(whyCall("lee", Map.of()).get("arrives")).isEqualTo(true);
    await().until(() -> TestNode.outcome(lee, "com.refund").equals("done[refunded]"));
  }

  @Test
  void aStoredNamesakeDoesNotLendItsGroups() {
    assertThat(whyCall("namesake", Map.of()).get("arrives")).isEqualTo(true);
    logIn("namesake", "customers");

    assertThat(whyCall("namesake", Map.of()).get("arrives")).isEqualTo(false);
  }

  @Test
  void sessionsWithDifferentGroupsAreAllChecked() {
    logIn("kim", "staff");
    logIn("kim", "customers");

    assertThat(whyCall("kim", Map.of()).get("arrives")).isEqualTo(false);
    assertThatThrownBy(() -> tryCall(Map.of("user", "kim")))
        .hasMessageContaining("different groups");
  }

  @Test
  void withoutASessionTheAnswerIsUnknown() {
    Map<?, ?> event =
        (Map<?, ?>) ask("why.event", Map.of(), "shop", "com.refund", "joe", "service");

    for (Map<?, ?> answer : List.of(whyCall("joe", Map.of()), event)) {
      assertThat(answer.get("arrives")).isNull();
      assertThat(answer.get("verdict")).asString().contains("unknown");
    }
    assertThatThrownBy(() -> tryCall(Map.of("user", "joe"))).hasMessageContaining("groups");
  }

  @Test
  void aCertainObstacleOutweighsUnknownGroups() {
    Map<?, ?> answer = (Map<?, ?>) ask("why.call", Map.of(), "shop", "com.missing", "joe");

    assertThat(answer.get("arrives")).isEqualTo(false);
  }

  @Test
  void groupsCanBeGiven() {
    assertThat(whyCall("joe", Map.of("groups", List.of("staff"))).get("arrives")).isEqualTo(true);
    assertThat(whyCall("joe", Map.of("groups", List.of("customers"))).get("arrives"))
        .isEqualTo(false);
    assertThat(tryCall(Map.of("user", "joe", "groups", List.of("staff"))).get("args"))
        .isEqualTo(List.of("refunded"));
    assertThatThrownBy(() -> whyCall("joe", Map.of("groups", List.of("staf"))))
        .hasMessageContaining("no group staf");
  }

  @Test
  void theSessionListNamesTheNodeAndTheTimeOfTheLogin() {
    long before = Instant.now().getEpochSecond();
    logIn("eva", "staff");

    Map<?, ?> eva = onlySessionOf("eva");
    assertThat(eva.get("node")).isEqualTo("b");
    assertThat((Long) eva.get("joined_at"))
        .isBetween(before - 60, Instant.now().getEpochSecond() + 60);
    assertThat(onlySessionOf("service").get("node")).isEqualTo("a");
  }

  private static Map<?, ?> onlySessionOf(String user) {
    return (Map<?, ?>) ((List<?>) ask("session.list", Map.of("authid", user), "shop")).getFirst();
  }

  @Test
  void issuersAreListedWithoutTheirKeysAddress() {
    assertThat(ask("realm.issuer.list", Map.of(), "shop"))
        .isEqualTo(
            List.of(
                Map.of(
                    "issuer", "https://login.example.com",
                    "audiences", List.of("shop"),
                    "authid_claim", "sub",
                    "groups_claim", "roles",
                    "role_mapping", Map.of("employee", "staff"))));
  }
}
