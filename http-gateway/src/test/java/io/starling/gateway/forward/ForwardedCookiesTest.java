package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.auth.Authentication;
import io.starling.gateway.api.GatewayNode;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key {@code cookies} of a {@code forward} action. */
@Timeout(60)
@FullTier
class ForwardedCookiesTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [wampcra]
          groups: [{name: keepers}]
          users: [{username: keeper, password: let me in, groups: [keepers]}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.call], roles: [keepers], uri: starling., match: prefix}]
      gateway: {forward: {allow: [127.0.0.0/8]}}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "service", "realm_uri": "com.market", "defaults": {"timeout": 20000},
       "versions": {"1.0": {"base_path": "/", "paths": {
         "/page": {"get": {"action": {"type": "forward", "host": "%s" %s} %s}}}}}}
      """;

  private UnrulyService service;
  private SmallNode node;

  @BeforeEach
  void start() throws IOException {
    service =
        UnrulyService.scripted(
            line -> {
              for (Asked asked = line.next(); asked != null; asked = line.next()) {
                line.send(
                    "HTTP/1.1 200 OK\r\nSet-Cookie: a=1\r\nSet-Cookie: b=2\r\n"
                        + "Content-Type: %s\r\n".formatted(asked.header("X-Type"))
                        + "Content-Length: 2\r\n\r\nok");
              }
            });
    node = GatewayNode.start(REALMS);
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
    service.close();
  }

  private void load(String actionKeys, String operationKeys) {
    node.join("com.market", Authentication.wampCra("keeper", "let me in"))
        .call(
            "starling.api.load", SPECIFICATION.formatted(service.url(), actionKeys, operationKeys))
        .join();
  }

  private List<String> cookiesSetBy(String mediaType) {
    HttpResponse<String> response =
        new HttpApi(node.listeners())
            .send("GET", "/page", "", "Cookie", "session=secret", "X-Type", mediaType);
    assertThat(response.statusCode()).isEqualTo(200);
    return response.headers().allValues("Set-Cookie");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/plain", "text/event-stream"})
  void dropRemovesCookiesInBothDirections(String mediaType) {
    load(", \"cookies\": \"drop\"", "");
    assertThat(cookiesSetBy(mediaType)).isEmpty();
    assertThat(service.asked().getLast().header("Cookie")).isNullOrEmpty();
  }

  @Test
  void dropKeepsTheCookiesOfTheSpecification() {
    load(
        ", \"cookies\": \"drop\", \"headers\": {\"cookie\": \"gateway=1\"}",
        ", \"response\": {\"on_result\": {\"headers\": {\"set-cookie\": \"c=3\"}}}");
    assertThat(cookiesSetBy("text/plain")).containsExactly("c=3");
    assertThat(service.asked().getLast().header("Cookie")).isEqualTo("gateway=1");
  }

  @Test
  void droppingCredentialsDropsCookies() {
    load(", \"credentials\": \"drop\"", "");
    assertThat(cookiesSetBy("text/plain")).isEmpty();
    assertThat(service.asked().getLast().header("Cookie")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", \"credentials\": \"drop\", \"cookies\": \"pass\""})
  void cookiesPassOtherwise(String actionKeys) {
    load(actionKeys, "");
    assertThat(cookiesSetBy("text/plain")).containsExactly("a=1", "b=2");
    assertThat(service.asked().getLast().header("Cookie")).isEqualTo("session=secret");
  }

  @Test
  void anUnknownValueIsRefused() {
    assertThatThrownBy(() -> load(", \"cookies\": \"keep\"", ""))
        .hasMessageContaining("'keep' is not allowed; allowed: pass, drop");
  }
}
