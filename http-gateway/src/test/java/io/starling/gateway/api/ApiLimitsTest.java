package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.security.model.Cidr;
import io.starling.testing.FullTier;
import io.starling.transport.ProxySettings;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A public API with a rate limit, in front of services that have none. */
@Timeout(60)
@FullTier
class ApiLimitsTest {

  private static final String REALMS =
      """
      gateway: {forward: {allow: [127.0.0.0/8]}}
      realms:
        - uri: com.shop
          limits: {message_rate_per_user: 2, flood_factor: 2}
          groups:
            - {name: services, limits: {message_rate_per_user: 0}}
            - {name: anonymous, limits: {message_rate_per_user: 1}}
          users:
            - {username: orders, password: let me in, groups: [services]}
            - {username: ann, password: open sesame}
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: anonymous, authmethod: anonymous}
          grants:
            - {permissions: [wamp.call], roles: [all], uri: com.shop.order}
            - {permissions: [wamp.call, wamp.register], roles: [services], uri: com., match: prefix}
      """;

  private static final String SPECIFICATION =
      """
      id: shop
      realm_uri: com.shop
      variables:
        order:
          action: {type: wamp_call, procedure: com.shop.order, args: ["{{request.body}}"]}
          response: {on_result: {body: ordered}}
        old:
          action: {type: forward, host: "http://SERVICE", path: /ok}
          response: {on_result: {body: forwarded}}
      versions:
        v1:
          base_path: /
          paths:
            /public: {post: "{{variables.order}}"}
            /ok: {post: {action: {type: static}, response: {on_result: {body: ok}}}}
            /old: {post: "{{variables.old}}"}
            /old/private: {security: {type: basic}, post: "{{variables.old}}"}
            /private: {security: {type: basic}, post: "{{variables.order}}"}
      """;

  private SmallNode node;
  private WampClient root;
  private WampClient orders;
  private HttpApi api;

  @BeforeEach
  void start() {
    node = GatewayNode.start(REALMS);
    api = new HttpApi(node.listeners());
    root = node.joinAsRoot();
    root.call(
            "starling.api.load",
            SPECIFICATION.replace("SERVICE", node.listeners().get("http").getFirst()))
        .join();
    orders = node.join("com.shop", Authentication.wampCra("orders", "let me in"));
    orders.register("com.shop.reserve", _ -> true).join();
    orders.register("com.shop.order", _ -> true).join();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private List<HttpResponse<String>> post(int times, String path, String... headers) {
    return Stream.generate(() -> api.send("POST", path, "", headers)).limit(times).toList();
  }

  private List<Integer> ordersOfAnn() {
    return post(15, "/private", "Authorization", HttpApi.basic("ann", "open sesame")).stream()
        .map(HttpResponse::statusCode)
        .toList();
  }

  @Test
  void publicClientsAreThrottledAndServicesAreNot() {
    List<HttpResponse<String>> answers = post(30, "/public");

    assertThat(answers.getFirst().statusCode()).isEqualTo(200);
    assertThat(answers)
        .filteredOn(answer -> answer.statusCode() != 200)
        .isNotEmpty()
        .allSatisfy(
            answer -> {
              assertThat(answer.statusCode()).isEqualTo(429);
              assertThat(answer.headers().firstValue("Retry-After")).hasValue("1");
              assertThat(answer.body()).contains("limited to 1 messages per second");
            });
    assertThat(ordersOfAnn()).containsOnly(200, 429);
    for (int i = 0; i < 100; i++) {
      assertThat(orders.call("com.shop.reserve").join().value()).isEqualTo(true);
    }
  }

  @Test
  void anonymousClientsCountByTheirAddressOrIpv6Network() {
    Map<String, Object> limits = Map.of("sessions_per_user", 1, "message_rate_per_user", 0);
    root.call("starling.group.update", "com.shop", "anonymous", Map.of("limits", limits)).join();
    ProxySettings proxies =
        new ProxySettings(
            Cidr.parse("127.0.0.0/8")::contains,
            ProxySettings.Header.OFF,
            ProxySettings.Way.X_FORWARDED_FOR);
    node.open("proxied", listener -> listener.withProxies(proxies));
    api = new HttpApi(Map.of("http", node.listeners().get("proxied")));

    assertThat(List.of("192.0.2.1", "192.0.2.2", "2001:db8::1", "2001:db8:0:1::1", "2001:db8::2"))
        .map(address -> api.send("POST", "/public", "", "X-Forwarded-For", address).statusCode())
        .containsExactly(200, 200, 200, 200, 429);
  }

  @Test
  void forwardedRequestsCountToo() {
    assertThat(post(8, "/old"))
        .map(HttpResponse::statusCode)
        .startsWith(200)
        .containsOnly(200, 429);
    assertThat(post(8, "/old/private", "Authorization", HttpApi.basic("ann", "open sesame")))
        .map(HttpResponse::statusCode)
        .containsOnly(200, 429);
    assertThat(post(8, "/old/private", "Authorization", HttpApi.basic("orders", "let me in")))
        .map(HttpResponse::statusCode)
        .containsOnly(200);
  }

  @Test
  void retryAfterSaysWhenAByteRateAllowsMore() {
    Map<String, Object> limits = Map.of("byte_rate_per_user", "1KiB", "message_rate_per_user", 0);
    root.call("starling.group.update", "com.shop", "anonymous", Map.of("limits", limits)).join();
    String large = Json.write("x".repeat(100 << 10));

    assertThat(api.send("POST", "/public", large, "Content-Type", "application/json").statusCode())
        .isEqualTo(200);
    HttpResponse<String> refused = api.send("POST", "/public", "");

    assertThat(refused.statusCode()).isEqualTo(429);
    assertThat(refused.headers().firstValueAsLong("Retry-After").orElseThrow())
        .isBetween(40L, 101L);
  }

  @Test
  void changesApplyToOpenSessions() {
    assertThat(ordersOfAnn()).contains(429);

    root.call("starling.user.add_group", "com.shop", "ann", "services").join();
    await().untilAsserted(() -> assertThat(ordersOfAnn()).containsOnly(200));

    Map<String, Object> limits = Map.of("limits", Map.of("message_rate_per_user", 3));
    root.call("starling.group.update", "com.shop", "services", limits).join();
    await().untilAsserted(() -> assertThat(ordersOfAnn()).contains(429));
  }
}
