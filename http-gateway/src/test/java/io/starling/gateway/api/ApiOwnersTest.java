package io.starling.gateway.api;

import static io.starling.kit.testing.SmallNode.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Realms that share the paths of a node, each with an administrator and an ordinary user. */
@Timeout(60)
@FullTier
class ApiOwnersTest {

  private static final String REALM =
      """
        - uri: com.%s
          users:
            - {username: admin, password: of the admin}
            - {username: ann, password: of the ann}
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {permissions: [wamp.call], roles: [admin], uri: starling., match: prefix}
            - {permissions: [wamp.call], roles: all, uri: "*"}
      """;
  private static final String REALMS =
      "realms:\n" + REALM.formatted("shop") + REALM.formatted("bank");

  @TempDir private Path directory;
  private SmallNode node;
  private WampClient shop;
  private WampClient bank;
  private WampClient master;

  @BeforeEach
  void start() {
    node = GatewayNode.start(REALMS);
    shop = join("com.shop", "admin");
    bank = join("com.bank", "admin");
    master = node.joinAsRoot();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private WampClient join(String realm, String user) {
    return node.join(realm, Authentication.wampCra(user, "of the " + user));
  }

  /** An API whose paths are answered with its realm. */
  private static Map<String, Object> api(String id, String realm, String path) {
    Map<String, Object> operation =
        Map.of(
            "action",
            Map.of("type", "static"),
            "response",
            Map.of("on_result", Map.of("body", Map.of("realm", realm))));
    return Map.of(
        "id",
        id,
        "realm_uri",
        realm,
        "versions",
        Map.of("1.0", Map.of("base_path", "/", "paths", Map.of(path, Map.of("get", operation)))));
  }

  private String served(String path) {
    return new HttpApi(node.listeners()).told("GET", path, "");
  }

  @Test
  void ordinaryUsersLoadNothing() {
    assertThat(outcome(join("com.shop", "ann"), "starling.api.load", api("a", "com.shop", "/shop")))
        .startsWith("wamp.error.not_authorized");
    assertThat(
            HttpAdmin.basic(node.listeners(), "com.shop", "ann", "of the ann")
                .tells("POST", "/api_specs", api("a", "com.shop", "/shop")))
        .startsWith("403 ");
  }

  @Test
  void noRealmLeavesNothingToOthersButTheMasterRealmMay() {
    HttpAdmin http = HttpAdmin.basic(node.listeners(), "com.shop", "admin", "of the admin");
    for (String path : List.of("/", "/[...]", "/:any", "/:any/[...]")) {
      assertThat(outcome(shop, "starling.api.load", api("all", "com.shop", path)))
          .startsWith("wamp.error.invalid_argument")
          .contains("must begin with a fixed segment");
      assertThat(http.tells("POST", "/api_specs", api("all", "com.shop", path)))
          .startsWith("400 ")
          .contains("must begin with a fixed segment");
    }
    assertThat(outcome(bank, "starling.api.load", api("b", "com.bank", "/bank/[...]")))
        .startsWith("done");
    assertThat(outcome(master, "starling.api.load", api("m", "com.shop", "/:any")))
        .contains("the path /:any is served by the API b");
    assertThat(outcome(master, "starling.api.load", "com.shop", api("m", "com.shop", "/")))
        .startsWith("done");
    assertThat(served("/")).isEqualTo("200 {\"realm\":\"com.shop\"}");
    assertThat(served("/bank/x")).isEqualTo("200 {\"realm\":\"com.bank\"}");
  }

  @Test
  void ofAnotherRealmOnlyATakenPathIsTold() {
    assertThat(outcome(bank, "starling.api.load", api("main", "com.bank", "/bank")))
        .startsWith("done");
    assertThat(outcome(shop, "starling.api.load", api("main", "com.shop", "/shop")))
        .as("an id is that of a realm")
        .startsWith("done");
    assertThat(served("/bank")).isEqualTo("200 {\"realm\":\"com.bank\"}");

    assertThat(outcome(shop, "starling.api.load", api("other", "com.shop", "/bank")))
        .contains("the path /bank is taken")
        .doesNotContain("com.bank", "main");
    String foreign = outcome(shop, "starling.api.load", api("main", "com.bank", "/x"));
    String missing = outcome(shop, "starling.api.load", api("main", "com.none", "/x"));
    assertThat(foreign).isEqualTo(missing.replace("com.none", "com.bank"));

    assertThat(outcome(shop, "starling.api.delete", "main")).startsWith("done");
    assertThat(outcome(shop, "starling.api.get", "main")).startsWith("starling.error.no_such_api");
    assertThat(served("/bank")).isEqualTo("200 {\"realm\":\"com.bank\"}");
  }

  @Test
  void whatWasLoadedBeforeStaysAndCanBeLoadedAgain() {
    outcome(master, "starling.api.load", api("all", "com.shop", "/[...]"));

    node = node.restart();

    assertThat(served("/anything")).isEqualTo("200 {\"realm\":\"com.shop\"}");
    assertThat(
            outcome(
                join("com.shop", "admin"), "starling.api.load", api("all", "com.shop", "/[...]")))
        .startsWith("done");
    assertThat(served("/anything")).isEqualTo("200 {\"realm\":\"com.shop\"}");
  }

  @Test
  void theConfigurationMayTakeAllPaths() throws IOException {
    node.close();
    Path file = directory.resolve("all.json");
    Files.writeString(file, Json.write(api("all", "com.shop", "/[...]")));

    node = GatewayNode.start("gateway: {specifications: ['" + file + "']}\n" + REALMS);

    assertThat(served("/anything")).isEqualTo("200 {\"realm\":\"com.shop\"}");
  }
}
