package io.starling.gateway.specification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.gateway.api.GatewayNode;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A specification of Bondy's does what it does there. */
@Timeout(60)
@FullTier
class BondySpecificationTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [anonymous, wampcra]
          groups: [{name: sellers}]
          users: [{username: seller, password: open sesame, groups: [sellers]}]
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: [anonymous], authmethod: anonymous}
          grants:
            - {permissions: [wamp.call, wamp.register], roles: [sellers], uri: "", match: prefix}
            - {permissions: [wamp.call], roles: [sellers], uri: starling.api., match: prefix}
            - {permissions: [wamp.call], roles: [anonymous], uri: com., match: prefix}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "bondy", "compatibility": "bondy", "realm_uri": "com.market",
       "versions": {"1": {"base_path": "/", "paths": {
         "/failing/:error": {"get": {
           "action": {"type": "wamp_call", "procedure": "com.fail",
                      "args": ["{{request.bindings.error}}"]}}},
         "/told": {"get": {
           "action": {"type": "wamp_call", "procedure": "com.fail", "args": ["com.sold"]},
           "response": {"on_error": {"body": "{{action.error.kwargs}}"}}}},
         "/charged": {"get": {
           "action": {"type": "wamp_call", "procedure": "com.charge", "retries": 2}}},
         "/late": {"security": {"type": "basic"}, "get": {
           "action": {"type": "wamp_call", "procedure": "com.late", "retries": 10},
           "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}}}}}}
      """;

  private static SmallNode node;
  private static HttpApi api;
  private static WampClient seller;

  @BeforeAll
  static void start() {
    node = GatewayNode.start(REALMS);
    api = new HttpApi(node.listeners());
    seller = node.join("com.market", Authentication.wampCra("seller", "open sesame"));
    seller
        .register(
            "com.fail",
            call -> {
              String error = String.valueOf(call.args().getFirst());
              throw new WampException(error, List.of(), Map.of("status_code", 410));
            })
        .join();
    seller.call("starling.api.load", SPECIFICATION).join();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void errorsHaveTheStatusesOfBondy() {
    assertThat(api.told("GET", "/failing/wamp.error.canceled", "")).startsWith("400 ");
    assertThat(api.told("GET", "/failing/wamp.error.no_available_callee", "")).startsWith("502 ");
    assertThat(api.told("GET", "/failing/wamp.error.authorization_failed", "")).startsWith("500 ");
    assertThat(api.told("GET", "/failing/wamp.error.no_such_role", "")).startsWith("400 ");
  }

  @Test
  void theBodyOfAnErrorMayTellItsStatus() {
    assertThat(api.told("GET", "/told", "")).isEqualTo("410 {\"status_code\":410}");
  }

  @Test
  void aCallIsNotMadeAgainByTheWordOfItsCallee() {
    AtomicInteger charged = new AtomicInteger();
    seller
        .register(
            "com.charge",
            call -> {
              charged.incrementAndGet();
              throw new WampException("com.no_mail", List.of(), Map.of("dispatched", "no"));
            })
        .join();

    assertThat(api.told("GET", "/charged", "")).contains("com.no_mail");
    assertThat(charged).hasValue(1);
  }

  @Test
  void aCallThatNobodyGetsIsMadeAgain() {
    long before = node.sessions();
    CompletableFuture<String> answer =
        CompletableFuture.supplyAsync(
            () ->
                api.told(
                    "GET", "/late", "", "Authorization", HttpApi.basic("seller", "open sesame")),
            Thread::startVirtualThread);
    await().until(() -> node.sessions() > before); // It has logged in, and calls at once.

    seller.register("com.late", call -> "here").join();

    assertThat(answer.join()).isEqualTo("200 \"here\"");
  }
}
