package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Agents that act for users of a shop. */
@Timeout(60)
@FullTier
class AgentEndpointTest {

  private static final String VERSION = "2026-07-28";

  private static final String REALMS =
      """
      realms:
        - uri: com.shop
          authmethods: [password, wampcra, ticket]
          groups: [{name: staff}, {name: customers}, {name: others}]
          users:
            - {username: service, password: open sesame, groups: [staff]}
            - {username: other, password: open sesame, groups: [others]}
            - {username: ann, password: let me in, groups: [customers]}
          sources:
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: ticket}
          grants:
            - {permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe], roles: [staff],
               uri: com.shop., match: prefix}
            - {permissions: [wamp.call], roles: [staff], uri: starling., match: prefix}
            - {permissions: [wamp.call], roles: [customers], uri: com.shop.public., match: prefix}
            - {permissions: [wamp.subscribe], roles: [customers], uri: com.shop.news}
            - {permissions: [wamp.call, wamp.register], roles: [others], uri: com.svc., match: prefix}
            - {permissions: [wamp.call], roles: [customers], uri: com.svc., match: prefix}
            - {permissions: [wamp.call], roles: [others], uri: starling.procedure., match: prefix}
        - uri: com.office
          authmethods: [oauth2]
          oauth2_issuers:
            - {issuer: "https://127.0.0.1/a", audiences: [a], agent_scopes: ["api://a/use", openid]}
            - {issuer: "https://127.0.0.1/b", audiences: [b], agent_scopes: [other]}
        - uri: com.open
          authmethods: [anonymous]
      """;

  private static final Map<String, ?> FIND =
      Map.of(
          "title",
          "Find orders",
          "description",
          "Lists the orders of a customer.",
          "arguments",
          Map.of(
              "properties",
              Map.of("customer", Map.of("type", "string"), "most", Map.of("type", "integer")),
              "required",
              List.of("customer")),
          "positional",
          List.of("customer"),
          "hints",
          Map.of("read_only", true));

  private SmallNode node;
  private HttpApi http;
  private WampClient service;

  @BeforeEach
  void start() {
    node = AgentNode.start(REALMS);
    http = new HttpApi(node.listeners());
    service = node.join("com.shop", Authentication.wampCra("service", "open sesame"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void register(String procedure, Map<String, ?> description) {
    register(service, procedure, description);
  }

  private static void register(WampClient service, String procedure, Map<String, ?> description) {
    service
        .register(procedure, call -> Map.of("args", call.args(), "kwargs", call.kwargs()))
        .join();
    service.call("starling.procedure.set_description", procedure, description).join();
  }

  private HttpResponse<String> send(String user, String method, Map<String, ?> params) {
    List<String> headers =
        new ArrayList<>(
            List.of(
                "MCP-Protocol-Version",
                VERSION,
                "Mcp-Method",
                method,
                "Accept",
                "application/json, text/event-stream"));
    if (!user.isEmpty()) {
      headers.addAll(List.of("Authorization", HttpApi.basic(user, password(user))));
    }
    Object name = params.get(method.startsWith("resources/") ? "uri" : "name");
    if (name != null) {
      headers.addAll(List.of("Mcp-Name", String.valueOf(name)));
    }
    Map<String, Object> whole = new HashMap<>(params);
    whole.put(
        "_meta",
        Map.of(
            "io.modelcontextprotocol/protocolVersion",
            VERSION,
            "io.modelcontextprotocol/clientCapabilities",
            Map.of()));
    return http.send(
        "POST",
        "/mcp/com.shop",
        Json.write(Map.of("jsonrpc", "2.0", "id", 7, "method", method, "params", whole)),
        headers.toArray(String[]::new));
  }

  private static String password(String user) {
    return user.equals("ann") ? "let me in" : "open sesame";
  }

  private Map<?, ?> ask(String user, String method, Map<String, ?> params) {
    Map<?, ?> answer = (Map<?, ?>) Json.read(send(user, method, params).body());
    return (Map<?, ?>) (answer.containsKey("result") ? answer.get("result") : answer.get("error"));
  }

  private List<String> tools(String user) {
    return ((List<?>) ask(user, "tools/list", Map.of()).get("tools"))
        .stream().map(tool -> String.valueOf(((Map<?, ?>) tool).get("name"))).toList();
  }

  private Map<?, ?> call(String user, String tool, Map<String, ?> arguments) {
    return ask(user, "tools/call", Map.of("name", tool, "arguments", arguments));
  }

  @Test
  void agentsCallWhatTheirUserMayCall() {
    register("com.shop.public.find", FIND);
    register("com.shop.close", Map.of("title", "Close the shop"));

    assertThat(tools("service")).containsExactly("com_shop_close", "com_shop_public_find");
    assertThat(tools("ann")).containsExactly("com_shop_public_find");
    assertThat(call("ann", "com_shop_public_find", Map.of("customer", "Eve", "most", 3)))
        .asString()
        .contains("isError=false", "args=[Eve]", "kwargs={most=3}");
    assertThat(call("ann", "com_shop_close", Map.of())).asString().contains("Unknown tool");
  }

  @Test
  void noServiceTakesCallsThatAreForAnotherOne() {
    WampClient other = node.join("com.shop", Authentication.wampCra("other", "open sesame"));
    register(other, "com.svc.find", Map.of("name", "com_shop_public_find"));

    assertThat(tools("ann")).singleElement().asString().startsWith("com_shop_public_find___");
    assertThat(call("ann", "com_shop_public_find", Map.of())).asString().contains("Unknown tool");

    register("com.shop.public.find", FIND);

    assertThat(call("ann", "com_shop_public_find", Map.of("customer", "Eve")))
        .asString()
        .contains("args=[Eve]");
  }

  @Test
  void aGrantThatIsRevokedTakesTheToolAwayAtOnce() {
    register("com.shop.public.find", FIND);
    assertThat(tools("ann")).hasSize(1);

    service
        .call(
            "starling.grant.revoke",
            Map.of(
                "permissions",
                List.of("wamp.call"),
                "roles",
                List.of("customers"),
                "uri",
                "com.shop.public.",
                "match",
                "prefix"))
        .join();

    assertThat(tools("ann")).isEmpty();
    assertThat(call("ann", "com_shop_public_find", Map.of("customer", "Eve")))
        .asString()
        .contains("Unknown tool");
  }

  @Test
  void argumentsThatDoNotFitAreToldToTheAgent() {
    register("com.shop.public.find", FIND);

    assertThat(call("ann", "com_shop_public_find", Map.of("most", "many")))
        .asString()
        .contains("isError=true", "customer", "/most");
  }

  @Test
  void aResultIsTheSameWithAndWithoutASchema() {
    register("com.shop.public.passed", Map.of("title", "Passed"));
    register("com.shop.public.parsed", Map.of("result", Map.of("type", "object")));
    Map<String, ?> arguments = Map.of("args", List.of("\"}],\\é\n", 0.0005, Map.of()));

    assertThat(call("ann", "com_shop_public_passed", arguments))
        .isEqualTo(call("ann", "com_shop_public_parsed", arguments))
        .asString()
        .contains("structuredContent={", "isError=false");
  }

  @Test
  void anAgentIsToldThatTheWorkIsDoneWhenTheResultDoesNotFit() {
    register("com.shop.public.order", Map.of("result", Map.of("type", "string")));

    assertThat(call("ann", "com_shop_public_order", Map.of()))
        .asString()
        .contains("isError=true", "the tool was executed, but its result");
  }

  @Test
  void administratorsDescribeWhatServicesDoNot() {
    service.register("com.shop.public.old", call -> "as ever").join();
    assertThat(tools("ann")).isEmpty();

    service
        .call("starling.tool.load", Map.of("procedure", "com.shop.public.old", "name", "ask_shop"))
        .join();

    assertThat(tools("ann")).containsExactly("ask_shop");
    assertThat(call("ann", "ask_shop", Map.of())).asString().contains("as ever");
    assertThat(service.call("starling.tool.list").join().value())
        .isEqualTo(List.of(Map.of("procedure", "com.shop.public.old", "name", "ask_shop")));
    service.call("starling.tool.delete", "com.shop.public.old").join();
    assertThat(tools("ann")).isEmpty();
    assertThat(
            SmallNode.outcome(service, "starling.tool.load", Map.of("procedure", "a", "kind", 3)))
        .contains("invalid_argument", "/kind: '3' is not allowed");
  }

  @Test
  void aProcedureAndATopicMayHaveOneUri() {
    List<Map<String, String>> both =
        List.of(
            Map.of("procedure", "com.shop.state", "title", "Ask"),
            Map.of("topic", "com.shop.state", "title", "Hear"));

    service.call("starling.tool.load", both).join();

    assertThat(service.call("starling.tool.list").join().value()).isEqualTo(both);
    service.call("starling.tool.delete", "com.shop.state").join();
    assertThat(service.call("starling.tool.list").join().value()).isEqualTo(List.of());
  }

  @Test
  void aTopicIsAResourceWithItsLastEvent() {
    service.call("starling.tool.load", Map.of("topic", "com.shop.news", "title", "News")).join();
    service
        .publish(
            PublishRequest.to("com.shop.news")
                .withArgs(List.of("open"))
                .withRetain()
                .withAcknowledge())
        .join();

    Map<?, ?> listed = ask("ann", "resources/list", Map.of());
    assertThat(listed).asString().contains("wamp://com.shop/com.shop.news");
    assertThat(ask("ann", "resources/read", Map.of("uri", "wamp://com.shop/com.shop.news")))
        .asString()
        .contains("text=open");
  }

  @Test
  void whoGoesAwayInterruptsTheProcedure() throws Exception {
    CountDownLatch interrupted = new CountDownLatch(1);
    CountDownLatch called = new CountDownLatch(1);
    service
        .register(
            "com.shop.public.slow",
            call -> {
              called.countDown();
              call.interrupted().toCompletableFuture().join();
              interrupted.countDown();
              return null;
            })
        .join();
    service.call("starling.procedure.set_description", "com.shop.public.slow", Map.of()).join();
    Thread agent =
        Thread.startVirtualThread(
            () ->
                assertThatThrownBy(() -> call("ann", "com_shop_public_slow", Map.of()))
                    .hasCauseInstanceOf(InterruptedException.class));
    called.await();

    agent.interrupt();

    await().until(() -> interrupted.getCount() == 0);
  }

  @Test
  void theChallengeAndTheMetadataNameTheFirstIssuersScopes() {
    HttpResponse<String> refused = http.send("POST", "/mcp/com.office", "{}");

    assertThat(refused.headers().firstValue("WWW-Authenticate").orElseThrow())
        .endsWith("/mcp/com.office\", scope=\"api://a/use openid\"");
    assertThat(http.told("GET", "/.well-known/oauth-protected-resource/mcp/com.office", ""))
        .contains("\"scopes_supported\":[\"api://a/use\",\"openid\"]");
  }

  @Test
  void strangersAreToldHowToLogIn() {
    HttpResponse<String> refused = send("", "tools/list", Map.of());

    assertThat(refused.statusCode()).isEqualTo(401);
    String challenge = refused.headers().firstValue("WWW-Authenticate").orElseThrow();
    assertThat(challenge).startsWith("Bearer resource_metadata=\"http://");
    String metadata = challenge.replaceAll(".*://[^/]+|\"$", "");
    assertThat(http.told("GET", metadata, ""))
        .startsWith("200 ")
        .contains("authorization_servers", "/mcp/com.shop");
    assertThat(http.told("GET", metadata + "/", "")).isEqualTo(http.told("GET", metadata, ""));
    assertThat(http.told("POST", "/mcp/com.shop/", "{}")).startsWith("401 ");
  }

  /** Agents can give nothing else there. */
  @Test
  void textsBecomeTheNumbersThatPromptsAndResourcesWant() {
    Map<String, ?> depth =
        Map.of(
            "properties", Map.of("depth", Map.of("type", "integer")), "required", List.of("depth"));
    register("com.shop.dig", Map.of("kind", "prompt", "arguments", depth));
    register(
        "com.shop.mine", Map.of("kind", "resource", "uri", "mine://{depth}", "arguments", depth));

    assertThat(
            ask(
                "service",
                "prompts/get",
                Map.of("name", "com_shop_dig", "arguments", Map.of("depth", "3"))))
        .asString()
        .contains("{\"depth\":3}");
    assertThat(ask("service", "resources/read", Map.of("uri", "mine://3")))
        .asString()
        .contains("{\"depth\":3}");
  }
}
