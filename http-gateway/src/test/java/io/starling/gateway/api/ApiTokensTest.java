package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that get, renew and revoke tokens of a realm, and use its API with them. */
@Timeout(60)
@FullTier
class ApiTokensTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [password, ticket, wampcra, oauth2]
          groups: [{name: api_clients}, {name: resource_owners}, {name: keepers}]
          users:
            - {username: app, password: "app:secret%!", groups: [api_clients]}
            - {username: other, password: other secret, groups: [api_clients]}
            - {username: ann, password: open sesame, groups: [resource_owners]}
            - {username: keeper, password: let me in, groups: [keepers]}
          sources:
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: oauth2}
          grants:
            - {permissions: [wamp.call], roles: [resource_owners], uri: com.market.get}
            - {permissions: [wamp.call, wamp.register], roles: [keepers], uri: com., match: prefix}
            - {permissions: [wamp.call], roles: [keepers], uri: starling., match: prefix}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "market", "realm_uri": "com.market",
       "defaults": {"security": {"type": "oauth2",
                                 "flow": "resource_owner_password_credentials"}},
       "versions": {"1.0": {"base_path": "/[v1.0]", "paths": {
         "/market": {"get": {
           "action": {"type": "wamp_call", "procedure": "com.market.get"},
           "response": {"on_result": {"body": "{{security.username}}"}}}},
         "/client": {"get": {
           "action": {"type": "static", "body": "{{security.client_id}}"},
           "response": {"on_result": {"body": "{{action.result.body}}"}}}},
         "/secret": {"get": {
           "action": {"type": "wamp_call", "procedure": "com.market.secret"},
           "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}}}}}}
      """;

  private static final String FORM = "application/x-www-form-urlencoded";

  private SmallNode node;
  private WampClient keeper;
  private HttpApi api;

  @BeforeEach
  void start() {
    node = GatewayNode.start(REALMS);
    serve();
    keeper.call("starling.api.load", SPECIFICATION).join();
  }

  private void serve() {
    api = new HttpApi(node.listeners());
    keeper = node.join("com.market", Authentication.wampCra("keeper", "let me in"));
    keeper.register("com.market.get", call -> List.of()).join();
    keeper.register("com.market.secret", call -> "secret").join();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private HttpResponse<String> ask(String client, String secret, String path, String form) {
    return api.send(
        "POST", path, form, "Content-Type", FORM, "Authorization", HttpApi.basic(client, secret));
  }

  private Map<?, ?> granted(String form) {
    HttpResponse<String> answer = ask("app", "app:secret%!", "/oauth/token", form);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return (Map<?, ?>) Json.read(answer.body().strip());
  }

  private String refused(String form) {
    HttpResponse<String> answer = ask("app", "app:secret%!", "/v1.0/oauth/token", form);
    return answer.statusCode() + " " + ((Map<?, ?>) Json.read(answer.body().strip())).get("error");
  }

  private static Authentication bearer(String token) {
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

  @Test
  void aScopeLimitsTheTokenAndItsRefreshesToSomeGroups() {
    keeper.call("starling.user.add_group", "ann", "keepers").join();
    String login = "grant_type=password&username=ann&password=open+sesame&scope=";
    Map<?, ?> whole = granted(login + "openid+profile");
    Map<?, ?> narrow = granted(login + "openid+resource_owners+api_clients");
    String refresh = "grant_type=refresh_token&refresh_token=" + narrow.get("refresh_token");

    assertThat(whole.get("scope")).isEqualTo("keepers resource_owners");
    assertThat(secret(whole)).isEqualTo(200);
    assertThat(refused(login + "api_clients")).isEqualTo("400 invalid_scope");
    assertThat(refused(refresh + "&scope=keepers")).isEqualTo("400 invalid_scope");
    for (Map<?, ?> tokens : List.of(narrow, granted(refresh))) {
      assertThat(tokens.get("scope")).isEqualTo("resource_owners");
      assertThat(market(tokens.get("access_token"))).startsWith("200");
      assertThat(secret(tokens)).isEqualTo(403);
    }
  }

  @Test
  void aScopeThatNamesNoGroupIsRefused() {
    String login = "grant_type=password&username=ann&password=open+sesame";
    String refresh =
        "grant_type=refresh_token&refresh_token=" + granted(login).get("refresh_token");

    for (String request : List.of(login, refresh, "grant_type=client_credentials")) {
      for (String scope : List.of("read", "openid+resource_owner", "*+read")) {
        assertThat(refused(request + "&scope=" + scope)).as(scope).isEqualTo("400 invalid_scope");
      }
    }
    assertThat(granted(refresh).get("scope")).isEqualTo("resource_owners");
  }

  @Test
  void theScopesOfOpenIdLibrariesAndBondysClientsAreAccepted() {
    String request = "grant_type=client_credentials&scope=";

    for (String scope :
        List.of(
            "",
            "*",
            "all",
            "openid+profile++email+address+phone+offline_access",
            "api_clients,gone",
            "api_clients+read")) {
      assertThat(granted(request + scope).get("scope")).as(scope).isEqualTo("api_clients");
    }
  }

  private int secret(Map<?, ?> tokens) {
    return api.send("GET", "/secret", "", "Authorization", "Bearer " + tokens.get("access_token"))
        .statusCode();
  }

  private String market(Object token) {
    return api.told("GET", "/market", "", "Authorization", "Bearer " + token);
  }

  @Test
  void aTokenIsGoodForTheApiAndForWamp() {
    Map<?, ?> tokens = granted("grant_type=password&username=ann&password=open+sesame");
    assertThat(tokens.get("scope")).isEqualTo("resource_owners");
    assertThat(tokens.get("expires_in")).isEqualTo(900L);
    String token = String.valueOf(tokens.get("access_token"));
    assertThat(market(token)).isEqualTo("200 \"ann\"");
    assertThat(api.told("GET", "/client", "", "Authorization", "Bearer " + token))
        .isEqualTo("200 \"app\"");
    assertThat(api.told("GET", "/secret", "", "Authorization", "Bearer " + token))
        .startsWith("403 ");
    assertThat(node.login("com.market", bearer(token))).isEqualTo("welcome");

    HttpResponse<String> without = api.send("GET", "/market", "");
    assertThat(without.statusCode()).isEqualTo(401);
    assertThat(without.headers().allValues("WWW-Authenticate"))
        .containsExactly("Bearer realm=\"com.market\"");
    assertThat(api.told("GET", "/oauth/jwks", "")).startsWith("200 {\"keys\":[{");
  }

  @Test
  void aClientMayWriteItsSecretAsAFormHasIt() {
    String form = "grant_type=client_credentials";
    for (String written : List.of("other+secret", "other%20secret", "other secret")) {
      assertThat(ask("other", written, "/oauth/token", form).statusCode()).isEqualTo(200);
    }
    assertThat(ask("other", "other-secret", "/oauth/token", form).statusCode()).isEqualTo(401);
  }

  @Test
  void aClientMayLogInByItsForm() {
    String form = "grant_type=client_credentials&client_id=other&client_secret=";
    assertThat(api.told("POST", "/oauth/token", form + "other+secret", "Content-Type", FORM))
        .startsWith("200 {\"access_token\":");
    for (String wrong : List.of("", "wrong", "other+secret&client_secret=other+secret")) {
      assertThat(api.told("POST", "/oauth/token", form + wrong, "Content-Type", FORM))
          .startsWith("401 {\"error\":\"invalid_client\"");
    }
  }

  @Test
  void aRefreshTokenIsGoodOnceAndASecondUseEndsAll() {
    Map<?, ?> first = granted("grant_type=password&username=ann&password=open+sesame");
    String form = "grant_type=refresh_token&refresh_token=";
    Map<?, ?> second = granted(form + first.get("refresh_token"));
    assertThat(market(second.get("access_token"))).isEqualTo("200 \"ann\"");

    assertThat(refused(form + first.get("refresh_token"))).isEqualTo("400 invalid_grant");
    assertThat(refused(form + second.get("refresh_token"))).isEqualTo("400 invalid_grant");
    Map<?, ?> fresh = granted("grant_type=password&username=ann&password=open+sesame");
    assertThat(market(fresh.get("access_token"))).isEqualTo("200 \"ann\"");
  }

  @Test
  void aRevokedTokenIsNotGoodAnyMore() {
    Map<?, ?> tokens = granted("grant_type=password&username=ann&password=open+sesame");
    assertThat(market(tokens.get("access_token"))).startsWith("200");
    String form = "token=" + tokens.get("refresh_token");
    assertThat(ask("other", "other secret", "/oauth/revoke", form).statusCode()).isEqualTo(200);
    assertThat(market(tokens.get("access_token"))).startsWith("200");
    assertThat(ask("app", "app:secret%!", "/oauth/revoke", form).statusCode()).isEqualTo(200);
    assertThat(market(tokens.get("access_token"))).startsWith("401");
  }

  @Test
  void whoIsDisabledIsOutAtOnce() {
    Map<?, ?> tokens = granted("grant_type=password&username=ann&password=open+sesame");
    assertThat(market(tokens.get("access_token"))).startsWith("200");
    keeper.call("starling.user.disable", "ann").join();
    assertThat(market(tokens.get("access_token"))).startsWith("401");
    assertThat(refused("grant_type=refresh_token&refresh_token=" + tokens.get("refresh_token")))
        .isEqualTo("400 invalid_grant");
  }

  @Test
  void tokensOutliveARestart() {
    Map<?, ?> tokens = granted("grant_type=password&username=ann&password=open+sesame");
    node = node.restart();
    serve();

    assertThat(market(tokens.get("access_token"))).isEqualTo("200 \"ann\"");
    String form = "grant_type=refresh_token&refresh_token=" + tokens.get("refresh_token");
    assertThat(market(granted(form).get("access_token"))).isEqualTo("200 \"ann\"");
  }

  @Test
  void passwordsAreForTheirFlowOnly() {
    String other =
        SPECIFICATION
            .replace("resource_owner_password_credentials", "authorization_code")
            .replace("\"market\"", "\"closed\"")
            .replace("/[v1.0]", "/closed");
    keeper.call("starling.api.load", other).join();
    String form = "grant_type=password&username=ann&password=open+sesame";

    HttpResponse<String> answer = ask("app", "app:secret%!", "/closed/oauth/token", form);

    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains("\"error\":\"unauthorized_client\"");
  }

  @Test
  void refusalsAreThoseOfTheStandard() {
    String wrong = refused("grant_type=password&username=ann&password=wrong");
    assertThat(wrong).isEqualTo("400 invalid_grant");
    assertThat(refused("grant_type=password&username=nobody&password=wrong")).isEqualTo(wrong);
    assertThat(refused("grant_type=password&username=keeper&password=let+me+in")).isEqualTo(wrong);
    assertThat(refused("grant_type=authorization_code&code=1"))
        .isEqualTo("400 unsupported_grant_type");
    assertThat(refused("username=ann")).isEqualTo("400 invalid_request");
    HttpResponse<String> stranger =
        ask("ann", "open sesame", "/oauth/token", "grant_type=client_credentials");
    assertThat(stranger.statusCode()).isEqualTo(401);
    assertThat(stranger.body()).contains("\"error\":\"invalid_client\"");
    assertThat(granted("grant_type=client_credentials").get("refresh_token")).isNull();
  }

  @Test
  void aPasswordResetEndsTheAccessTokenOfADisplacedLogin() {
    node.close();
    node = GatewayNode.start(REALMS + "gateway: {oauth2: {logins-per-user: 1}}");
    serve();
    keeper.call("starling.api.load", SPECIFICATION).join();
    String login = "grant_type=password&username=ann&password=";
    String displaced = String.valueOf(granted(login + "open+sesame").get("access_token"));
    granted(login + "open+sesame");
    assertThat(node.login("com.market", bearer(displaced))).isEqualTo("welcome");

    keeper.call("starling.user.change_password", "ann", "new secret").join();

    assertThat(market(granted(login + "new+secret").get("access_token"))).startsWith("200 ");
    assertThat(market(displaced)).startsWith("401 ");
  }

  @Test
  void disablingAClientEndsTheAccessTokenOfADisplacedLogin() {
    node.close();
    node = GatewayNode.start(REALMS + "gateway: {oauth2: {logins-per-user: 1}}");
    serve();
    keeper.call("starling.api.load", SPECIFICATION).join();
    String login = "grant_type=password&username=ann&password=open+sesame";
    String displaced = String.valueOf(granted(login).get("access_token"));
    Map<?, ?> ofOther =
        (Map<?, ?>) Json.read(ask("other", "other secret", "/oauth/token", login).body().strip());
    assertThat(market(displaced)).startsWith("200 ");

    keeper.call("starling.user.disable", "app").join();

    assertThat(node.login("com.market", bearer(displaced))).isNotEqualTo("welcome");
    await().untilAsserted(() -> assertThat(market(displaced)).startsWith("401 "));
    assertThat(market(ofOther.get("access_token"))).startsWith("200 ");

    keeper.call("starling.user.enable", "app").join();

    assertThat(market(displaced)).startsWith("401 ");
    assertThat(market(granted(login).get("access_token"))).startsWith("200 ");
  }
}
