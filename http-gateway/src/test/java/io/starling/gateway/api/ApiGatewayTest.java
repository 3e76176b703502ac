package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A marketplace whose procedures are called by HTTP. */
@Timeout(60)
@FullTier
class ApiGatewayTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [anonymous, password, ticket, wampcra]
          groups: [{name: sellers}]
          users:
            - {username: seller, password: open sesame, groups: [sellers]}
            - {username: guest, password: let me in}
          sources:
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: ticket}
            - {usernames: [anonymous], authmethod: anonymous}
          grants:
            - {permissions: [wamp.call, wamp.register, wamp.publish], roles: [sellers], uri: com.,
               match: prefix}
            - {permissions: [wamp.call], roles: [anonymous], uri: com.market., match: prefix}
            - {permissions: [wamp.call], roles: [sellers], uri: starling.ticket.issue}
            - {permissions: [starling.issue], roles: [sellers], uri: starling.ticket.scope.local}
            - {permissions: [wamp.call], roles: [sellers], uri: starling.api., match: prefix}
            - {permissions: [wamp.call], roles: [sellers], uri: bondy.http_gateway.api.delete}
        - uri: com.other
          authmethods: [anonymous]
      """;

  private static final String SPECIFICATION =
      """
      {
        // As people write it for Bondy.
        "id": "com.market", "name": "Marketplace", "host": "_", "realm_uri": "com.market",
        "status_codes": {"com.market.error.sold": 409},
        "variables": {
          "schemes": ["http", "https"],
          "cors": {"access-control-allow-origin": "*", "access-control-allow-credentials": "true"},
          "error_body": "{{action.error.kwargs |> put(code, {{action.error.error_uri}})}}"
        },
        "defaults": {"schemes": "{{variables.schemes}}", "headers": "{{variables.cors}}",
                     "timeout": 30000, "security": {}},
        "versions": {"1.0.0": {
          "base_path": "/[v1.0]", "languages": ["en", "de"],
          "paths": {
            "/market": {
              "is_collection": true,
              "options": {"action": {}, "response": {"on_result": {"body": ""}}},
              "get": {
                "action": {"type": "wamp_call", "procedure": "com.market.list",
                           "args": ["{{request.query_params |> get(limit, 10) |> integer}}"]},
                "response": {"on_result": {"body": "{{action.result.args |> head}}"}}
              },
              "post": {
                "action": {"type": "wamp_call", "procedure": "com.market.sell",
                           "arguments": ["{{request.body.name}}", "{{request.body.price}}"]},
                "response": {
                  "on_result": {"body": "{{action.result.arguments |> head}}",
                    "uri": "\\"{{request.path}}/{{action.result.args |> head |> get('id')}}\\""},
                  "on_error": {
                    "status_code": "{{status_codes |> get({{action.error.error_uri}}, 500) |> integer}}",
                    "body": "{{variables.error_body}}"}
                }
              }
            },
            "/market/:name": {
              "get": {
                "action": {"type": "wamp_call", "procedure": "com.market.echo",
                  "args": ["{{request.bindings.name}}", "{{request.language}}"],
                  "kwargs": "{{request.body}}"},
                "response": {"on_result": {"body": "{{action.result.args}}"}}
              }
            },
            "/slow": {
              "get": {"action": {"type": "wamp_call", "procedure": "com.market.slow",
                                 "options": {"timeout": 100}},
                      "response": {"on_result": {"body": "never"}}}
            },
            "/mine": {
              "security": {"type": "basic"},
              "get": {"action": {"type": "wamp_call", "procedure": "com.private.who"},
                      "response": {"on_result": {"body": "{{security.authid}}"}}}
            },
            "/key": {
              "security": {"type": "api_key", "header_name": "X-Key"},
              "get": {"action": {"type": "wamp_call", "procedure": "com.private.who"},
                      "response": {"on_result": {"body": "{{security.authmethod}}"}}}
            },
            "/provider": {
              "security": {"type": "oidc", "provider": "google"},
              "get": {"action": {"type": "static", "body": "secret"},
                      "response": {"on_result": {"body": "{{action.result.body}}"}}}
            },
            "/hello": {
              "get": {"action": {"type": "static", "body": "hello"},
                      "response": {"on_result": {"body": "{{action.result.body}}"}}}
            },
            "/ping": {
              "get": {"action": {"type": "static", "body": "pong",
                                 "headers": {"content-type": "text/plain"}},
                      "response": {"on_result": {"body": "{{action.result.body}}",
                                                 "headers": "{{action.result.headers}}"}}}
            }
          }
        }}
      }
      """;

  @TempDir private Path directory;
  private SmallNode node;
  private WampClient seller;

  @BeforeEach
  void start() {
    node = GatewayNode.start(REALMS);
    seller = node.join("com.market", Authentication.wampCra("seller", "open sesame"));
    seller.register("com.market.list", call -> List.of("first", call.args().getFirst())).join();
    seller
        .register(
            "com.market.sell",
            call -> {
              if (call.args().getFirst().equals("gone")) {
                throw new WampException("com.market.error.sold", List.of(), Map.of("by", "ann"));
              }
              return Map.of(
                  "id", 7, "name", call.args().getFirst(), "price", call.args().getLast());
            })
        .join();
    seller.register("com.market.echo", call -> Payload.of(call.args(), Map.of())).join();
    seller.register("com.market.slow", call -> new CompletableFuture<>()).join();
    seller.register("com.private.who", call -> "somebody").join();
    assertThat(seller.call("starling.api.load", SPECIFICATION).join().args())
        .isEqualTo(List.of(Map.of("id", "com.market", "warnings", List.of())));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private HttpResponse<String> send(String method, String path, String body, String... headers) {
    return new HttpApi(node.listeners()).send(method, path, body, headers);
  }

  private String told(String method, String path, String body, String... headers) {
    return new HttpApi(node.listeners()).told(method, path, body, headers);
  }

  @Test
  void aRequestIsACall() {
    assertThat(told("GET", "/market?limit=3", "")).isEqualTo("200 [\"first\",3]");
    assertThat(told("GET", "/v1.0/market/", "")).isEqualTo("200 [\"first\",10]");
    assertThat(told("GET", "/market/a%2Fb%20c", "", "Accept-Language", "de-AT, en;q=0.5"))
        .isEqualTo("200 [\"a/b c\",\"de\"]");
  }

  @Test
  void whatIsMadeHasALocation() {
    HttpResponse<String> made =
        send(
            "POST",
            "/market",
            "{\"name\": \"Tür ☃\", \"price\": 12345678901234567890}",
            "Content-Type",
            "application/json; charset=utf-8");
    assertThat(made.statusCode()).isEqualTo(201);
    assertThat(made.headers().firstValue("Location")).contains("/market/7");
    assertThat(Json.read(made.body()))
        .isEqualTo(
            Map.of(
                "id",
                7L,
                "name",
                "Tür ☃",
                "price",
                new java.math.BigInteger("12345678901234567890")));
  }

  @Test
  void errorsOfProceduresHaveTheStatusThatTheSpecificationGivesThem() {
    assertThat(
            told(
                "POST",
                "/market",
                "{\"name\":\"gone\",\"price\":1}",
                "Content-Type",
                "application/json"))
        .isEqualTo("409 {\"by\":\"ann\",\"code\":\"com.market.error.sold\"}");
  }

  @Test
  void whatARequestLacksIsNamed() {
    assertThat(told("POST", "/market", "{\"name\":\"x\"}", "Content-Type", "application/json"))
        .startsWith(
            "400 {\"code\":\"invalid_argument\",\"message\":\"request.body.price is missing\"");
    assertThat(told("POST", "/market", "{\"name\"", "Content-Type", "application/json"))
        .startsWith("400 ");
    assertThat(told("POST", "/market", "name=x", "Content-Type", "text/plain")).startsWith("415 ");
    assertThat(told("GET", "/market?limit=many", "")).startsWith("400 ").contains("'many'");
  }

  @Test
  void aSlowProcedureEndsInTime() {
    assertThat(told("GET", "/slow", "")).startsWith("504 ");
  }

  @Test
  void whoHasToLogInIsTold() {
    HttpResponse<String> refused = send("GET", "/mine", "");
    assertThat(refused.statusCode()).isEqualTo(401);
    assertThat(refused.headers().allValues("WWW-Authenticate"))
        .containsExactly("Basic realm=\"com.market\", charset=\"UTF-8\"");
    assertThat(told("GET", "/mine", "", "Authorization", HttpApi.basic("seller", "wrong")))
        .startsWith("401 ");
    assertThat(told("GET", "/mine", "", "Authorization", HttpApi.basic("seller", "open sesame")))
        .isEqualTo("200 \"seller\"");
    assertThat(told("GET", "/mine", "", "Authorization", HttpApi.basic("guest", "let me in")))
        .startsWith("403 ");
  }

  @Test
  void aTicketIsAKey() {
    Map<?, ?> issued = (Map<?, ?>) seller.call("starling.ticket.issue").join().args().getFirst();
    String ticket = String.valueOf(issued.get("ticket"));
    assertThat(told("GET", "/key", "", "x-key", ticket)).isEqualTo("200 \"ticket\"");
    assertThat(told("GET", "/key", "", "X-Key", ticket + "x")).startsWith("401 ");
    assertThat(told("GET", "/key", "", "X-Key", "open sesame")).startsWith("401 ");
    assertThat(told("GET", "/key", "", "Authorization", "Bearer " + ticket)).startsWith("401 ");
    assertThat(send("GET", "/key", "").headers().firstValue("WWW-Authenticate"))
        .contains("ApiKey realm=\"com.market\", header=\"x-key\"");
  }

  @Test
  void whatWantsAProviderIsClosed() {
    assertThat(told("GET", "/provider", "")).startsWith("401 ");
    assertThat(told("GET", "/provider", "", "Authorization", "Bearer x")).startsWith("401 ");
  }

  @Test
  void browsersMayAsk() {
    HttpResponse<String> preflight =
        send(
            "OPTIONS",
            "/mine",
            "",
            "Origin",
            "https://shop.example",
            "Access-Control-Request-Method",
            "GET",
            "Access-Control-Request-Headers",
            "authorization");
    assertThat(preflight.statusCode()).isEqualTo(204);
    assertThat(preflight.headers().firstValue("access-control-allow-headers"))
        .contains("authorization");
    assertThat(preflight.headers().firstValue("access-control-allow-methods"))
        .contains("GET, HEAD, OPTIONS");
    HttpResponse<String> refused = send("GET", "/mine", "", "Origin", "https://shop.example");
    assertThat(refused.statusCode()).isEqualTo(401);
    assertThat(refused.headers().allValues("access-control-allow-origin"))
        .containsExactly("https://shop.example");
    HttpResponse<String> answer = send("GET", "/hello", "", "Origin", "https://shop.example");
    assertThat(answer.headers().allValues("access-control-allow-origin")).containsExactly("*");
    assertThat(answer.headers().firstValue("access-control-allow-credentials")).isEmpty();
  }

  @Test
  void aStrangersPageDoesNotUseTheSessionOfItsReader() {
    assertThat(told("GET", "/market", "")).startsWith("200 ");
    assertThat(told("GET", "/market", "", "Origin", "https://shop.example")).startsWith("403 ");
    assertThat(told("GET", "/market", "", "Origin", "http://localhost:3000")).startsWith("200 ");
  }

  @Test
  void textsOfOtherTypesGoOutBare() {
    HttpResponse<String> answer = send("GET", "/ping", "");
    assertThat(answer.body()).isEqualTo("pong");
    assertThat(answer.headers().firstValue("Content-Type")).contains("text/plain");
    assertThat(send("HEAD", "/ping", "").body()).isEmpty();
    assertThat(send("DELETE", "/ping", "").headers().firstValue("Allow"))
        .contains("GET, HEAD, OPTIONS");
    assertThat(told("GET", "/nowhere", "")).startsWith("404 ");
  }

  @Test
  void faultsAreToldWithTheirLines() {
    String faulty =
        SPECIFICATION
            .replace("com.market.list\"", "com.market.list\", \"type\": \"call\"")
            .replace(
                "\"type\": \"wamp_call\", \"procedure\": \"com.market.slow\"", "\"type\": \"call\"")
            .replace("|> integer}}\"]}", "|> whole}}\"]}");
    assertThat(SmallNode.outcome(seller, "starling.api.load", faulty))
        .startsWith("wamp.error.invalid_argument");
    String misspelt =
        SPECIFICATION.replace("{{request.bindings.name}}", "{{request.binding.name}}");
    assertThat(SmallNode.outcome(seller, "starling.api.load", misspelt))
        .contains("/versions/1.0.0/paths/~1market~1:name/get/action/args/0 (line 38)")
        .contains("request.binding is not known");
    assertThat(told("GET", "/market", "")).startsWith("200 ");
  }

  @Test
  void nobodyLoadsForOtherRealms() {
    assertThat(
            SmallNode.outcome(
                seller,
                "starling.api.load",
                SPECIFICATION.replace(
                    "\"realm_uri\": \"com.market\"", "\"realm_uri\": \"com.other\"")))
        .startsWith("wamp.error.invalid_argument")
        .contains("names the realm com.other, but is being loaded into com.market");
  }

  @Test
  void anApiWithoutAnActiveVersionIsListedAsInactive() {
    String inactive =
        """
        {"id": "retired", "versions": {"1": {"is_active": false, "base_path": "/retired",
          "paths": {"/x": {"get": {"action": {"type": "static"}}}}}}}
        """;
    seller.call("starling.api.load", inactive).join();
    Object shown = seller.call("starling.api.get", "retired").join().value();

    assertThat(shown).asString().contains("inactive=true");
    assertThat(seller.call("starling.api.load", shown).join().value())
        .asString()
        .contains("warnings=[]");
    seller.call("starling.api.load", inactive.replace("false", "true")).join();
    assertThat(seller.call("starling.api.get", "retired").join().value())
        .asString()
        .doesNotContain("inactive");
    seller.call("starling.api.delete", "retired").join();
  }

  @Test
  void whatIsLoadedStaysUntilItIsDeleted() {
    assertThat(seller.call("starling.api.list").join().args().getFirst())
        .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.LIST)
        .hasSize(1);
    assertThat(seller.call("bondy.http_gateway.api.delete", "com.market").join().args()).isEmpty();
    assertThat(told("GET", "/ping", "")).startsWith("404 ");
    seller.call("starling.api.load", SPECIFICATION).join();
    node = node.restart();
    assertThat(told("GET", "/ping", "")).isEqualTo("200 pong");
  }

  @Test
  void filesAreLoadedAtEachStart() throws IOException {
    node.close();
    Path file = Files.writeString(directory.resolve("market.json"), SPECIFICATION);
    String gateway = "gateway: {specifications: ['" + file + "']}\n";
    node = GatewayNode.start(REALMS + gateway);
    assertThat(told("GET", "/ping", "")).isEqualTo("200 pong");
    Files.writeString(file, SPECIFICATION.replace("pong", "ping"));
    node = node.restart();
    assertThat(told("GET", "/ping", "")).isEqualTo("200 ping");
  }
}
