package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.gateway.api.GatewayNode;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which logins a {@code forward} action sends to its service. */
@Timeout(60)
@FullTier
class ForwardedLoginsTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [wampcra, password, ticket, oauth2]
          groups: [{name: api_clients}]
          users: [{username: keeper, password: let me in, groups: [api_clients]}]
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: ticket}
            - {usernames: all, authmethod: oauth2}
          grants:
            - {permissions: [wamp.call], roles: [api_clients], uri: starling., match: prefix}
            - {permissions: [starling.issue], roles: [api_clients], uri: starling.ticket.scope.local}
      gateway: {forward: {allow: [127.0.0.0/8]}}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "service", "realm_uri": "com.market",
       "defaults": {"timeout": 20000, "security": {"type": "oauth2"}},
       "versions": {"1.0": {"base_path": "/", "paths": {
         "/open": {"security": {}, "get": {"action": ACTION}},
         "/basic": {"security": {"type": "basic"}, "get": {"action": ACTION}},
         "/key": {"security": {"type": "api_key", "header_name": "X-Key"},
                  "get": {"action": ACTION}},
         "/bearer": {"get": {"action": ACTION}}}}}}
      """;

  private static final String PASSWORD = HttpApi.basic("keeper", "let me in");

  private UnrulyService service;
  private SmallNode node;
  private WampClient keeper;
  private HttpApi api;

  @BeforeEach
  void start() throws IOException {
    service = UnrulyService.of(_ -> Page.text("ok"));
    node = GatewayNode.start(REALMS);
    keeper = node.join("com.market", Authentication.wampCra("keeper", "let me in"));
    api = new HttpApi(node.listeners());
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
    service.close();
  }

  private void load(String keys) {
    String action = "{\"type\": \"forward\", \"host\": \"%s\" %s}".formatted(service.url(), keys);
    keeper.call("starling.api.load", SPECIFICATION.replace("ACTION", action)).join();
  }

  private String ticket() {
    return (String) ((Map<?, ?>) keeper.call("starling.ticket.issue").join().value()).get("ticket");
  }

  private String bearerToken() {
    String body =
        api.send(
                "POST",
                "/oauth/token",
                "grant_type=client_credentials",
                "Content-Type",
                "application/x-www-form-urlencoded",
                "Authorization",
                PASSWORD)
            .body();
    return "Bearer " + ((Map<?, ?>) Json.read(body.strip())).get("access_token");
  }

  /** Sends a header, and returns the value that the service receives for it. */
  private String received(String path, String header, String value) {
    assertThat(api.told("GET", path, "", header, value)).isEqualTo("200 ok");
    return service.asked().getLast().header(header);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", \"headers\": \"{{request.headers}}\""})
  void checkedPasswordsAndTicketsAreDroppedByDefault(String keys) {
    load(keys);
    assertThat(received("/basic", "Authorization", PASSWORD)).isEmpty();
    assertThat(received("/key", "X-Key", ticket())).isEmpty();
    assertThat(received("/bearer", "Authorization", "Bearer " + ticket())).isEmpty();
  }

  @Test
  void tokensAndTheServicesOwnLoginsPassByDefault() {
    load("");
    String token = bearerToken();
    assertThat(received("/bearer", "Authorization", token)).isEqualTo(token);
    assertThat(received("/open", "Authorization", PASSWORD)).isEqualTo(PASSWORD);
    api.send("GET", "/key", "", "X-Key", ticket(), "Authorization", "Bearer theirs");
    assertThat(service.asked().getLast().header("Authorization")).isEqualTo("Bearer theirs");
  }

  @Test
  void passKeepsPasswordsAndTickets() {
    load(", \"credentials\": \"pass\"");
    String ticket = ticket();
    assertThat(received("/basic", "Authorization", PASSWORD)).isEqualTo(PASSWORD);
    assertThat(received("/key", "X-Key", ticket)).isEqualTo(ticket);
    assertThat(received("/bearer", "Authorization", "Bearer " + ticket)).endsWith(ticket);
  }

  @Test
  void dropRemovesEveryLogin() {
    load(", \"credentials\": \"drop\"");
    assertThat(received("/basic", "Authorization", PASSWORD)).isEmpty();
    assertThat(received("/key", "X-Key", ticket())).isEmpty();
    assertThat(received("/bearer", "Authorization", bearerToken())).isEmpty();
    assertThat(received("/open", "Authorization", PASSWORD)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", \"credentials\": \"drop\""})
  void theSpecificationsOwnLoginIsAlwaysSent(String keys) {
    load(keys + ", \"headers\": {\"authorization\": \"Bearer ours\"}");
    assertThat(received("/basic", "Authorization", PASSWORD)).isEqualTo("Bearer ours");
    assertThat(received("/bearer", "Authorization", "Bearer " + ticket())).isEqualTo("Bearer ours");
  }
}
