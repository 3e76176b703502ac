package io.starling.distribution.logins;

import static io.starling.node.NodeInternals.awaitSpread;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.CutLine;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whatever a login has opened ends with what has opened it. All is open on one node of a cluster,
 * and what ends it is done on the other one. With what is {@code renewed}, sessions end, but a new
 * one is opened with the next request. A user of the realm {@code com.guest} has the password and
 * the keys in its single sign-on realm {@code com.sso}.
 */
@Timeout(120)
@FullTier
class EndedLoginsTest {

  private static final String REALM =
      """
        - uri: com.%s
          %s
          authmethods: [password, wampcra, cryptosign, ticket, oauth2]
          groups: [{name: api_clients}, {name: resource_owners}]
          sources:
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: cryptosign}
            - {usernames: all, authmethod: ticket}
            - {usernames: all, authmethod: oauth2}
          grants:
            - {permissions: [wamp.call], roles: all, uri: "*"}
            - {permissions: [wamp.call], roles: all, uri: starling.ticket., match: prefix}
            - {permissions: [starling.issue], roles: all, uri: starling.ticket.scope., match: prefix}
      """;
  private static final String REALMS =
      "realms:\n  - {uri: com.sso, is_sso_realm: true}\n"
          + REALM.formatted("shop", "description: of its own")
          + REALM.formatted("guest", "sso_realm_uri: com.sso");

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir private static Path directory;

  /** Where everything is changed. */
  private static TestNode here;

  /** Where everything is open. */
  private static TestNode there;

  private static WampClient master;
  private static int users;

  private final String user = "ann" + ++users;
  private final String app = "app" + users;
  private final String key = HexFormat.of().formatHex(new SecureRandom().generateSeed(32));
  private String appSecret = "of the app";

  @BeforeAll
  static void start() throws IOException {
    here = node("a", REALMS);
    there = node("b", "", "cluster.join=" + here.node().listeners().get("cluster").getFirst());
    master = here.administrator();
    for (String realm : List.of("shop", "guest")) {
      master
          .call(
              "starling.api.load",
              """
              {"id": "%s", "realm_uri": "com.%s", "versions": {"1": {"base_path": "/%s", "paths": {
                "/": {"get": {"action": {"type": "static"}}}}}},
               "defaults": {"security": {"type": "oauth2"}}}
              """
                  .formatted(realm, realm, realm))
          .join();
    }
  }

  private static TestNode node(String name, String realms, String... more) throws IOException {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "node.name=" + name,
                "cluster.name=test",
                "cluster.secret=0123456789abcdef",
                "security.lockout.failures-per-user-and-address=0",
                "limits.resume-timeout=1h",
                "listeners.cluster.bind=127.0.0.1:0"));
    settings.addAll(List.of(more));
    return TestNode.start(
        Files.createDirectory(directory.resolve(name)), realms, settings.toArray(String[]::new));
  }

  @AfterAll
  static void stop() {
    there.close();
    here.close();
  }

  // ---------------------------------------------------------------------------- what ends

  @ParameterizedTest(name = "{0} in {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # what ends               | where | password | key   | ticket | access token | refresh token | client's token
          password changed          | shop  | ends     | ends  | ends   | ends         | ends          | stays
          keys changed              | shop  | renewed  | ends  | ends   | ends         | ends          | stays
          user disabled             | shop  | ends     | ends  | ends   | ends         | ends          | stays
          user deleted              | shop  | ends     | ends  | ends   | ends         | ends          | stays
          user no resource owner    | shop  | stays    | stays | stays  | ends         | ends          | stays
          client's password changed | shop  | stays    | stays | stays  | stays        | stays         | ends
          client disabled           | shop  | stays    | stays | stays  | ends         | ends          | ends
          client deleted            | shop  | stays    | stays | stays  | ends         | ends          | ends
          client no API client      | shop  | stays    | stays | stays  | ends         | ends          | ends
          access token revoked      | shop  | stays    | stays | stays  | ends         | stays         | stays
          refresh token revoked     | shop  | stays    | stays | stays  | ends         | ends          | stays
          Bondy's token.revoke      | shop  | stays    | stays | stays  | ends         | ends          | stays
          Bondy's token.revoke_all  | shop  | stays    | stays | stays  | ends         | ends          | stays
          tickets revoked           | shop  | stays    | stays | ends   | stays        | stays         | stays
          signing key revoked       | shop  | stays    | stays | ends   | ends         | stays         | ends
          methods taken away        | shop  | stays    | stays | stays  | stays        | stays         | stays
          password changed          | sso   | ends     | ends  | ends   | ends         | ends          | stays
          keys changed              | sso   | renewed  | ends  | ends   | ends         | ends          | stays
          user disabled             | sso   | ends     | ends  | ends   | ends         | ends          | stays
          user deleted              | sso   | ends     | ends  | ends   | ends         | ends          | stays
          client's password changed | sso   | stays    | stays | stays  | stays        | stays         | ends
          client disabled           | sso   | stays    | stays | stays  | ends         | ends          | ends
          client deleted            | sso   | stays    | stays | stays  | ends         | ends          | ends
          user disabled             | guest | ends     | ends  | ends   | ends         | ends          | stays
          user deleted              | guest | ends     | ends  | ends   | ends         | ends          | stays
          user no resource owner    | guest | stays    | stays | stays  | ends         | ends          | stays
          client no API client      | guest | stays    | stays | stays  | ends         | ends          | ends
          signing key revoked       | guest | stays    | stays | stays  | ends         | stays         | ends
          signing key revoked       | sso   | stays    | stays | ends   | stays        | stays         | stays
          """)
  void whatALoginHasOpenedEndsWithIt(
      String what,
      String where,
      String password,
      String byKey,
      String ticket,
      String accessToken,
      String refreshToken,
      String clientsToken)
      throws Exception {
    String realm = where.equals("shop") ? "com.shop" : "com.guest";
    addUsers(realm);
    Map<String, BooleanSupplier> open = new LinkedHashMap<>();
    Map<String, String> expected = new HashMap<>();
    Authentication byPassword = Authentication.wampCra(user, "of the user");
    open(realm, "password", byPassword, HttpApi.basic(user, "of the user"), open);
    open.put("key session", session(realm, Authentication.cryptosign(user, key)));
    Map<?, ?> issued =
        (Map<?, ?>) here.join(realm, byPassword).call("starling.ticket.issue").join().value();
    String text = String.valueOf(issued.get("ticket"));
    open(realm, "ticket", Authentication.ticket(user, text), "Bearer " + text, open);
    Map<?, ?> tokens =
        granted(realm, "grant_type=password&username=" + user + "&password=of+the+user");
    String access = String.valueOf(tokens.get("access_token"));
    open(realm, "access token", bearer(access), "Bearer " + access, open);
    AtomicReference<String> refresh =
        new AtomicReference<>(String.valueOf(tokens.get("refresh_token")));
    open.put("refresh token", () -> isRenewed(realm, refresh));
    String own =
        String.valueOf(granted(realm, "grant_type=client_credentials").get("access_token"));
    open(realm, "client's token", bearer(own), "Bearer " + own, open);
    open.forEach((name, isOpen) -> assertThat(isOpen.getAsBoolean()).as(name).isTrue());
    expected.put("password", password);
    expected.put("key", byKey);
    expected.put("ticket", ticket);
    expected.put("access", accessToken);
    expected.put("refresh", refreshToken);
    expected.put("client's", clientsToken);

    if (what.equals("methods taken away")) {
      // A change of the realm makes these verify their tokens again, possibly while oauth2 is off.
      open.keySet().removeIf(name -> name.endsWith("token agent"));
    }

    // A node revokes only the tokens and keys that it knows.
    awaitSpread(there.node(), here.node());
    end(what, "com." + where, access, refresh.get());
    awaitSpread(here.node(), there.node());

    Map<String, BooleanSupplier> staying = new LinkedHashMap<>(open);
    staying.keySet().removeIf(name -> ends(name, expected.get(name.split(" ", 2)[0])));
    open.keySet().removeAll(staying.keySet());
    await()
        .atMost(20, SECONDS)
        .untilAsserted(
            () -> {
              open.values().removeIf(isOpen -> !isOpen.getAsBoolean());
              assertThat(open.keySet()).as("still open").isEmpty();
            });
    staying.forEach((name, isOpen) -> assertThat(isOpen.getAsBoolean()).as(name).isTrue());
  }

  @Test
  void aSessionThatWaitsForItsClientEndsAsWell() throws Exception {
    addUsers("com.shop");
    WampClient observer = there.join("com.shop", Authentication.wampCra(app, appSecret));
    String address = there.node().listeners().get("http").getFirst();
    try (CutLine line = new CutLine(URI.create("ws://" + address).getPort());
        WampClient away =
            WampClient.connect(
                    ClientConfig.builder("ws://127.0.0.1:" + line.port() + "/ws", "com.shop")
                        .authentication(Authentication.wampCra(user, "of the user"))
                        .resumable()
                        .build())
                .join()) {
      long session = away.session().orElseThrow().id();
      line.cut();
      assertThat(TestNode.outcome(observer, "wamp.session.get", session)).startsWith("done");

      change("user.change_password", "com.shop", user, "another one");

      await()
          .until(
              () ->
                  TestNode.outcome(observer, "wamp.session.get", session)
                      .startsWith("wamp.error.no_such_session"));
    }
  }

  private static boolean ends(String name, @Nullable String expected) {
    return "ends".equals(expected) || ("renewed".equals(expected) && name.endsWith(" session"));
  }

  private void addUsers(String realm) {
    String keeper = realm.equals("com.guest") ? "com.sso" : realm;
    Map<String, String> groups = Map.of(user, "resource_owners", app, "api_clients");
    groups.forEach(
        (name, group) -> {
          Map<String, Object> secrets =
              name.equals(app)
                  ? Map.of("username", name, "password", appSecret)
                  : Map.of(
                      "username",
                      name,
                      "password",
                      "of the user",
                      "authorized_keys",
                      List.of(
                          Objects.requireNonNull(
                              Authentication.cryptosign(key).authExtra().get("pubkey"))));
          Map<String, Object> document = new HashMap<>(secrets);
          if (!keeper.equals(realm)) {
            change("user.add", keeper, secrets);
            document = new HashMap<>(Map.of("username", name, "sso_realm_uri", keeper));
          }
          document.put("groups", List.of(group));
          change("user.add", realm, document);
        });
    await()
        .until(
            () ->
                there.login(realm, Authentication.wampCra(user, "of the user")).equals("welcome")
                    && there
                        .login(realm, Authentication.wampCra(app, appSecret))
                        .equals("welcome"));
  }

  private void end(String what, String realm, String access, String refresh) {
    String named = what.startsWith("client") ? app : user;
    switch (what) {
      case "password changed" -> change("user.change_password", realm, user, "another one");
      case "client's password changed" -> {
        appSecret = "another secret";
        change("user.change_password", realm, app, appSecret);
      }
      case "keys changed" ->
          change("user.update", realm, user, Map.of("authorized_keys", List.of()));
      case "user disabled", "client disabled" -> change("user.disable", realm, named);
      case "user deleted", "client deleted" -> change("user.delete", realm, named);
      case "user no resource owner" -> change("user.remove_group", realm, user, "resource_owners");
      case "client no API client" -> change("user.remove_group", realm, app, "api_clients");
      case "access token revoked" -> revoke(realm, access);
      case "refresh token revoked" -> revoke(realm, refresh);
      case "Bondy's token.revoke" ->
          master.call("bondy.oauth2.token.revoke", realm, "any", refresh).join();
      case "Bondy's token.revoke_all" ->
          master.call("bondy.oauth2.token.revoke_all", realm, "any", user).join();
      case "tickets revoked" -> change("ticket.revoke_all", realm, user);
      case "signing key revoked" -> {
        for (Object each : (List<?>) master.call("starling.key.list", realm).join().value()) {
          change("key.revoke", realm, ((Map<?, ?>) each).get("id"));
        }
      }
      case "methods taken away" -> {
        change("realm.update", realm, Map.of("authmethods", List.of("tls")));
        Authentication login = Authentication.wampCra(user, "of the user");
        await().until(() -> !there.login(realm, login).equals("welcome"));
        change(
            "realm.update",
            realm,
            Map.of(
                "authmethods", List.of("password", "wampcra", "cryptosign", "ticket", "oauth2")));
      }
      default -> throw new IllegalArgumentException(what);
    }
  }

  private static void change(String procedure, Object... args) {
    master.call("starling." + procedure, args).join();
  }

  // ---------------------------------------------------------------------------- what is open

  /** Opens all that a credential is good for. */
  private static void open(
      String realm,
      String name,
      Authentication login,
      String authorization,
      Map<String, BooleanSupplier> open)
      throws Exception {
    open.put(name + " session", session(realm, login));
    HttpAdmin requests =
        new HttpAdmin(
            "http://" + there.node().listeners().get("admin-http").getFirst(),
            realm,
            authorization);
    open.put(name + " requests", () -> requests.get("/session").statusCode() == 200);
    open.put(name + " agent", agent(realm, authorization));
  }

  private static BooleanSupplier session(String realm, Authentication login) {
    AtomicBoolean hasEnded = new AtomicBoolean();
    there.join(
        realm,
        login,
        new SessionListener() {
          @Override
          public void closed(RuntimeException cause) {
            hasEnded.set(true);
          }
        });
    return () -> !hasEnded.get();
  }

  /** An agent that listens. */
  private static BooleanSupplier agent(String realm, String authorization) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://" + there.node().listeners().get("http").getFirst() + "/mcp/" + realm))
            .header("MCP-Protocol-Version", "2025-11-25")
            .header("Accept", "application/json, text/event-stream")
            .header("Authorization", authorization);
    String initialize =
        """
        {"jsonrpc": "2.0", "id": 1, "method": "initialize",
         "params": {"protocolVersion": "2025-11-25", "capabilities": {}}}
        """;
    HttpResponse<String> begun =
        CLIENT.send(
            request.copy().POST(BodyPublishers.ofString(initialize)).build(),
            BodyHandlers.ofString());
    assertThat(begun.statusCode()).as(begun.body()).isEqualTo(200);
    String session = begun.headers().firstValue("Mcp-Session-Id").orElseThrow();
    InputStream news =
        CLIENT
            .send(
                request.copy().header("Mcp-Session-Id", session).build(),
                BodyHandlers.ofInputStream())
            .body();
    AtomicBoolean hasEnded = new AtomicBoolean();
    Thread.startVirtualThread(
        () -> {
          try (news) {
            news.transferTo(OutputStream.nullOutputStream());
          } catch (IOException cut) {
            // It has ended as well.
          }
          hasEnded.set(true);
        });
    return () -> !hasEnded.get();
  }

  private HttpResponse<String> ask(TestNode node, String realm, String path, String form) {
    return new HttpApi(node.node().listeners())
        .send(
            "POST",
            "/" + realm.substring("com.".length()) + path,
            form,
            "Content-Type",
            "application/x-www-form-urlencoded",
            "Authorization",
            HttpApi.basic(app, appSecret));
  }

  private Map<?, ?> granted(String realm, String form) {
    HttpResponse<String> answer = ask(there, realm, "/oauth/token", form);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return (Map<?, ?>) Json.read(answer.body().strip());
  }

  private boolean isRenewed(String realm, AtomicReference<String> token) {
    HttpResponse<String> answer =
        ask(there, realm, "/oauth/token", "grant_type=refresh_token&refresh_token=" + token);
    if (answer.statusCode() == 200) {
      Map<?, ?> tokens = (Map<?, ?>) Json.read(answer.body().strip());
      token.set(String.valueOf(tokens.get("refresh_token")));
    }
    return answer.statusCode() == 200;
  }

  private void revoke(String realm, String token) {
    assertThat(ask(here, realm, "/oauth/revoke", "token=" + token).statusCode()).isEqualTo(200);
  }

  static Authentication bearer(String token) {
    return new Authentication() {
      @Override
      public String method() {
        return "oauth2";
      }

      @Override
      public Optional<String> authid() {
        return Optional.empty();
      }

      @Override
      public Authenticate answer(Challenge challenge) {
        return new Authenticate(token, Map.of());
      }
    };
  }
}
