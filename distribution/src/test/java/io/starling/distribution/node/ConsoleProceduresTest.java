package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The procedures and the login that the console uses, on two nodes. Requests go to node a. */
@Timeout(120)
@FullTier
class ConsoleProceduresTest {

  private static final String MASTER = "starling.master";
  private static final String SHOP = "com.shop";
  private static final String PASSWORD = "open sesame";

  private static final String REALMS =
      """
      realms:
        - {uri: com.open, security_enabled: false}
        - uri: com.shop
          authmethods: [wampcra]
          sources: [{usernames: all, authmethod: wampcra, cidr: 127.0.0.0/8}]
          users:
            - {username: worker, password: open sesame, meta: {token: secret-of-worker}}
            - {username: ann}
            - {username: listener}
            - {username: gone, enabled: false}
            - {username: olga, password: open sesame}
            - {username: blind, password: open sesame}
            - {username: helper, password: open sesame}
            - {username: demoted, password: open sesame}
          grants:
            - roles: [worker, ann, listener]
              permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe]
              resources: [{uri: com.shop., match: prefix}]
            - {roles: [ann], permissions: [wamp.call], uri: com.shop.refund, effect: deny}
            - {roles: [olga, blind, helper, demoted], permissions: [wamp.call], uri: starling., match: prefix}
            - {roles: [blind], permissions: [wamp.call], uri: starling.trace.payload, effect: deny}
            - {roles: [helper], permissions: [wamp.call], uri: starling.user.update, effect: deny}
      """;

  private static TestNode a;
  private static TestNode b;
  private static WampClient worker;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    a =
        TestNode.start(
            Files.createDirectory(directory.resolve("a")), REALMS, TestNode.clustered("a"));
    WampClient bootstrap = a.administrator();
    Map.of("root", "administrators", "temp", "administrators", "nina", "observers")
        .forEach(
            (name, group) ->
                bootstrap
                    .call(
                        "starling.user.add",
                        Map.of("username", name, "password", PASSWORD, "groups", List.of(group)))
                    .join());
    b =
        TestNode.start(
            Files.createDirectory(directory.resolve("b")), REALMS, TestNode.joining("b", a));
    worker = b.join(SHOP, Authentication.wampCra("worker", PASSWORD));
    worker.register("com.shop.refund", _ -> "refunded").join();
    worker.register("com.shop.echo", call -> call.args().getFirst()).join();
    worker.publish(PublishRequest.to("com.shop.stock").withArgs("payload-7").withRetain()).join();
    soon().until(() -> tryCall("ann", "com.shop.echo").contains("payload-1"));
    soon().until(() -> call("root", "retained.read", Map.of(), SHOP).contains("payload-7"));
  }

  @AfterAll
  static void stop() {
    b.close();
    a.close();
  }

  @Test
  void aCallHasTheChosenUsersPermissions() {
    assertThat(tryCall("worker", "com.shop.refund")).contains("refunded");
    assertThat(tryCall("ann", "com.shop.refund")).contains("\"error\":\"wamp.error.not_authorized");
    assertThat(tryCall("olga", "com.shop.echo")).contains("\"error\":\"wamp.error.not_authorized");
    assertThat(tryCall("gone", "com.shop.echo")).startsWith("400").contains("gone is disabled");
    assertThat(tryCall("nobody", "com.shop.echo")).startsWith("404");
    assertThat(call("root", "try.call", Map.of(), SHOP, "com.shop.echo")).startsWith("400");
    assertThat(call("root", "try.publish", Map.of(), "com.open", "news"))
        .contains("publication_id");
  }

  @Test
  void administrationCannotBeCalledInAUsersName() {
    for (String procedure : List.of("starling.user.list", "bondy.ticket.issue")) {
      assertThat(tryCall("olga", procedure)).startsWith("400").contains("only as yourself");
    }
  }

  @Test
  void theAuditLogNamesBothUsersAndOmitsThePayload() {
    Map<String, Object> event = Map.of("user", "ann", "args", List.of("payload-2"));
    assertThat(call("olga", "try.publish", event, "com.shop.audited")).contains("publication_id");

    assertThat(call("root", "audit.read", Map.of("search", "com.shop.AUDITED")))
        .contains("\"authid\":\"olga\"", "starling.try.publish", "\"after\":{\"user\":\"ann\"}")
        .doesNotContain("payload-2");
  }

  @Test
  void aSubscriptionIsAuditedAtOnceAndEndsWithItsCallersPermission() {
    List<String> events = new CopyOnWriteArrayList<>();
    CompletableFuture<?> running = subscribe("demoted", "ann", events);
    soon().until(() -> events.toString().contains("payload-7"));
    assertThat(call("root", "audit.read", Map.of("search", "\"authid\":\"demoted\"")))
        .contains("starling.try.subscribe");

    Map<String, Object> denial =
        Map.of(
            "roles",
            List.of("demoted"),
            "permissions",
            List.of("wamp.call"),
            "uri",
            "starling.trace.payload",
            "effect",
            "deny");
    call("root", "grant.create", Map.of(), SHOP, denial);

    assertThat(running)
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withMessageContaining("not_authorized");
  }

  @Test
  void aSubscriptionEndsWhenItsUserIsDisabled() {
    List<String> events = new CopyOnWriteArrayList<>();
    CompletableFuture<?> running = subscribe("olga", "listener", events);
    soon().until(() -> events.toString().contains("payload-7"));

    call("root", "user.disable", Map.of(), SHOP, "listener");

    assertThat(running)
        .succeedsWithin(Duration.ofMinutes(1))
        .asString()
        .contains("starling.user.disabled");
  }

  @Test
  void aBusyTopicsEventsAreShownOrCounted() {
    List<String> events = new CopyOnWriteArrayList<>();
    CompletableFuture<?> running = subscribe("olga", "ann", events);
    soon().until(() -> events.toString().contains("payload-7"));

    for (int i = 0; i < 300; i++) {
      CompletableFuture<?> _ =
          worker.publish(PublishRequest.to("com.shop.stock").withArgs("flood"));
    }

    soon().until(() -> events.stream().mapToInt(ConsoleProceduresTest::floodEvents).sum() == 300);
    running.cancel(true);
  }

  private static int floodEvents(String progress) {
    Matcher skipped = Pattern.compile("left_out=(\\d+)").matcher(progress);
    if (skipped.find()) {
      return Integer.parseInt(skipped.group(1));
    }
    return progress.contains("flood") ? 1 : 0;
  }

  @Test
  void documentsAreCountedOnlyWhereTheCallerCanListThem() {
    call(
        "root", "tool.load", Map.of(), "com.open", Map.of("topic", "news", "description", "News."));

    assertThat(call("root", "document.kinds", Map.of(), "com.open")).contains("\"documents\":1");
    assertThat(call("olga", "document.kinds", Map.of(), SHOP))
        .contains("\"documents\":0")
        .doesNotContain("\"documents\":1");
  }

  @Test
  void retainedEventsNeedThePayloadGrantOfTheirRealm() {
    Map<String, String> topic = Map.of("topic", "com.shop.stock");
    assertThat(call("olga", "retained.read", topic, SHOP)).contains("payload-7");
    assertThat(call("olga", "retained.read", Map.of(), "com.open")).startsWith("403");
    assertThat(call("blind", "retained.read", topic, SHOP)).startsWith("403");
    assertThat(call("nina", "retained.read", topic, SHOP)).startsWith("403");
  }

  /** nina observes, olga administers the shop, blind lacks payloads, helper cannot update users. */
  @ParameterizedTest
  @CsvSource({
    "nina,   try.call,      com.shop",
    "nina,   try.publish,   com.shop",
    "nina,   try.subscribe, com.shop",
    "olga,   try.call,      com.open",
    "olga,   try.publish,   com.open",
    "olga,   try.subscribe, starling.master",
    "blind,  try.call,      com.shop",
    "blind,  try.subscribe, com.shop",
    "helper, try.call,      com.shop",
    "helper, try.publish,   com.shop",
    "olga,   registration.describe, com.open",
  })
  void noUserGainsPayloadsOrAnotherRealm(String user, String procedure, String realm) {
    assertThat(call(user, procedure, Map.of(), realm, "com.shop.stock")).startsWith("403");
  }

  @ParameterizedTest
  @CsvSource({
    "cluster.overview,      200",
    "cluster.listener.list, 200",
    "alarm.history,         200",
    "cluster.configuration, 403",
    "audit.read,            403",
  })
  void onlyTheMasterRealmSeesTheCluster(String procedure, String statusForObservers) {
    assertThat(call("root", procedure, Map.of())).startsWith("200");
    assertThat(call("nina", procedure, Map.of())).startsWith(statusForObservers);
    assertThat(call("olga", procedure, Map.of())).startsWith("403");
  }

  @Test
  void theConfigurationOfAllNodesHasNoSecrets() {
    assertThat(call("root", "cluster.configuration", Map.of()))
        .contains("name: a #", "name: b #", "(hidden)")
        .doesNotContain("secret-of", "0123456789abcdef", PASSWORD, "com.shop");
  }

  @Test
  void aSessionOfAnotherNodeIsInspectedWithAllItsSubscriptions() {
    for (int i = 0; i < 30; i++) {
      worker.subscribe("com.shop.shelf" + i, _ -> {}).join();
    }
    long id = worker.session().orElseThrow().id();

    assertThat(call("nina", "session.inspect", Map.of(), SHOP, id))
        .contains(
            "\"node\":\"b\"", "com.shop.echo", "\"subscription_count\":30", "shelf0", "shelf29");
    assertThat(call("root", "session.inspect", Map.of(), "com.open", id)).startsWith("404");
    assertThat(call("olga", "session.inspect", Map.of(), "com.open", id)).startsWith("403");
  }

  @Test
  void aConsoleLoginWorksOnAllNodesUntilThePasswordChanges() {
    String key = "c".repeat(64);
    HttpResponse<String> login =
        console(a)
            .send(
                "POST",
                "/services/console_login",
                "",
                "Starling-Console",
                key,
                "Authorization",
                HttpApi.basic("temp", PASSWORD));
    String cookie = login.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    String[] both = {"Starling-Console", key, "Cookie", cookie};

    assertThat(console(b).told("GET", "/session", "", both)).contains("\"authid\":\"temp\"");
    assertThat(console(a).told("GET", "/session", "", "Cookie", cookie)).startsWith("401");
    assertThat(console(a).told("GET", "/session", "", "Starling-Console", key)).startsWith("401");

    call("root", "user.change_password", Map.of(), MASTER, "temp", "another password");
    HttpResponse<String> refused = console(a).send("GET", "/session", "", both);
    assertThat(refused.statusCode()).isEqualTo(401);
    assertThat(refused.headers().firstValue("WWW-Authenticate")).isEmpty();
  }

  private static HttpApi console(TestNode node) {
    return new HttpApi(Map.of("http", node.node().listeners().get("admin-http")));
  }

  private static CompletableFuture<?> subscribe(String caller, String user, List<String> events) {
    return a.join(SHOP, Authentication.wampCra(caller, PASSWORD))
        .call(
            CallRequest.to("starling.try.subscribe")
                .withArgs("com.shop.stock")
                .withKwargs(Map.of("user", user))
                .withProgress(result -> events.add(result.args().toString())))
        .thenApply(result -> result.kwargs());
  }

  private static String tryCall(String user, String procedure) {
    return call(
        "root", "try.call", Map.of("user", user, "args", List.of("payload-1")), SHOP, procedure);
  }

  /** Returns the HTTP status and the body. */
  private static String call(String user, String procedure, Map<String, ?> kwargs, Object... args) {
    String realm = List.of("root", "nina").contains(user) ? MASTER : SHOP;
    Map<String, Object> body =
        Map.of("procedure", "starling." + procedure, "args", List.of(args), "kwargs", kwargs);
    return HttpAdmin.basic(a.node().listeners(), realm, user, PASSWORD)
        .tells("POST", "/services/call", Json.write(body));
  }

  private static ConditionFactory soon() {
    return await().atMost(Duration.ofMinutes(1));
  }
}
