package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.Feature;
import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What operations of an API can do, and how they answer to requests that do not fit. */
@Timeout(60)
@FullTier
class ApiOperationsTest {

  private static final String REALMS =
      """
      limits: {pending-calls: 2}
      realms:
        - uri: com.market
          authmethods: [anonymous, wampcra]
          groups: [{name: sellers}]
          users: [{username: seller, password: open sesame, groups: [sellers]}]
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: [anonymous], authmethod: anonymous}
          grants:
            - {permissions: [wamp.call, wamp.register, wamp.subscribe], roles: [sellers], uri: "",
               match: prefix}
            - {permissions: [wamp.call], roles: [sellers], uri: starling.api., match: prefix}
            - {permissions: [wamp.call, wamp.publish], roles: [anonymous], uri: com., match: prefix}
            - {permissions: [wamp.call], roles: [anonymous], uri: starling.topic.get}
            - {permissions: [wamp.subscribe], roles: [anonymous], uri: com.price}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "operations", "realm_uri": "com.market",
       "versions": {
         "1": {"base_path": "/", "paths": {
           "/echo": {
             "post": {"body_max_bytes": 100,
                      "action": {"type": "wamp_call", "procedure": "com.echo",
                                 "args": ["{{request.body}}"]},
                      "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}},
           "/any": {
             "accepts": ["*/*"], "provides": ["application/json"],
             "post": {"action": {"type": "wamp_call", "procedure": "com.echo",
                                 "args": ["{{request.body}}", "{{request.body_length}}"]},
                      "response": {"on_result": {"body": "{{action.result.args}}"}}}},
           "/price": {
             "put": {"action": {"type": "wamp_publish", "topic": "com.price",
                                "args": ["{{request.body}}"], "options": {"retain": true}},
                     "response": {"on_result": {"body": ""}}},
             "get": {"action": {"type": "wamp_call", "procedure": "starling.topic.get",
                                "args": ["com.price"]},
                     "response": {"on_result": {"body": "{{action.result.args}}"}}}},
           "/news": {
             "post": {"action": {"type": "wamp_publish", "topic": "com.news",
                                 "args": ["{{request.body.text}}"]},
                      "response": {"on_result":
                                   {"body": "{{action.result.kwargs.publication_id}}"}}}},
           "/wire": {
             "post": {"action": {"type": "wamp_publish", "topic": "com.news", "args": ["x"]},
                      "response": {"on_result":
                                   {"body": {"id": "{{action.result.publication_id}}"}}}}},
           "/numbered": {
             "get": {"action": {"type": "wamp_publish", "topic": "com.news", "args": ["x"]},
                     "response": {"on_result": {"body": "{{action.result.kwargs.number}}"}}}},
           "/traced": {
             "get": {"action": {"type": "wamp_call", "procedure": "com.traced"},
                     "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}},
           "/orders": {
             "get": {"action": {"type": "wamp_call", "procedure": "com.echo"},
                     "response": {"on_result": {"body": "{{action.result.kwargs.order}}"}}},
             "post": {"action": {"type": "wamp_call", "procedure": "com.echo"},
                      "response": {"on_result": {"body": "{{action.result.kwargs.order}}"}}},
             "put": {"action": {"type": "wamp_call", "procedure": "com.none"},
                     "response": {"on_error": {"body": "{{action.error.kwargs.reason}}"}}},
             "patch": {"action": {"type": "wamp_call", "procedure": "com.count"},
                       "response": {"on_result": {"body":
                           "{{action.result.kwargs |> put(of, {{request.body.customer}})}}"}}}},
           "/asked/:status": {
             "get": {"action": {"type": "wamp_call", "procedure": "com.count"},
                     "response": {"on_result": {"status_code": "{{request.bindings.status}}",
                                                "body": "x"}}}},
           "/misnamed": {
             "get": {"action": {"type": "static", "body": "x"},
                     "response": {"on_result": {"headers": {"x y": "1"}, "body": "x"}}},
             "options": {"action": {}, "response": {"on_result": {"headers": {"x y": "1"}}}}},
           "/told": {
             "post": {"action": {"type": "wamp_call", "procedure": "com.echo",
                                 "args": ["{{request.body}}"]},
                      "response": {"on_result": {"status_code": "{{action.result.args |> head}}",
                                                 "body": "x"}}}},
           "/refused/:status": {
             "get": {"action": {"type": "wamp_call", "procedure": "com.none"},
                     "response": {"on_error": {"status_code": "{{request.bindings.status}}",
                                               "body": "x"}}}},
           "/things/:name": {"get": {"action": {"type": "static", "body": "x"}}},
           "/leaving": {"get": {"action": {"type": "wamp_call", "procedure": "com.leaving"}}},
           "/waiting": {"get": {"action": {"type": "wamp_call", "procedure": "com.waiting"}}},
           "/none": {"get": {"action": {"type": "wamp_call", "procedure": "com.none"},
                             "response": {"on_error": {"body": "{{action.error}}"}}}},
           "/secure": {"schemes": ["https"], "get": {"action": {"type": "static", "body": "x"}}}}},
         "0": {"base_path": "/old", "is_active": false, "paths": {
           "/echo": {"get": {"action": {"type": "static", "body": "old"}}}}}}}
      """;

  /** The calls of {@code com.count}. */
  private static final AtomicInteger COUNT = new AtomicInteger();

  /** The common pool has a single thread on a small machine. */
  private static final Executor THREADS = Thread::startVirtualThread;

  private static SmallNode node;
  private static WampClient seller;
  private static HttpApi api;

  @BeforeAll
  static void start() {
    node = GatewayNode.start(REALMS);
    api = new HttpApi(node.listeners());
    seller = node.join("com.market", Authentication.wampCra("seller", "open sesame"));
    seller.register("com.echo", call -> Payload.of(call.args(), Map.of())).join();
    seller.register("com.count", call -> COUNT.incrementAndGet()).join();
    seller.call("starling.api.load", SPECIFICATION).join();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String posted(String path, String type, String body) {
    return api.told("POST", path, body, "Content-Type", type);
  }

  @Test
  void valuesArriveAsTheyWereSent() {
    String values = "{\"a\":[1,-2.5,null,true,\"\\u2603 {{x}}\"],\"n\":12345678901234567890}";
    assertThat(Json.read(posted("/echo", "application/json", values).substring(4)))
        .isEqualTo(Json.read(values));
  }

  /** Both requests use one session, so its {@code exclude_me} must not hide the value. */
  @Test
  void aRetainedValueCanBeReadAfterItsPut() {
    assertThat(api.told("PUT", "/price", "12", "Content-Type", "application/json")).startsWith("2");

    assertThat(api.told("GET", "/price", "")).startsWith("200 ").contains("\"args\":[12]");
  }

  @Test
  void messagePackIsTakenAndGiven() {
    HttpResponse<String> packed =
        api.send(
            "POST",
            "/echo",
            "[1]",
            "Content-Type",
            "application/json",
            "Accept",
            "application/msgpack, application/json;q=0.5");
    assertThat(packed.headers().firstValue("Content-Type")).contains("application/msgpack");
    assertThat(packed.body()).isEqualTo("\uFFFD\u0001"); // 0x91 is no UTF-8 alone.
    assertThat(posted("/echo", "application/msgpack", "\u0007")).isEqualTo("200 7");
  }

  @Test
  void formsAndTextsAreBodies() {
    assertThat(posted("/any", "application/x-www-form-urlencoded", "a=1&b=x+y&a=2"))
        .isEqualTo("200 [{\"a\":[\"1\",\"2\"],\"b\":\"x y\"},13]");
    assertThat(posted("/any", "text/csv", "a;b")).isEqualTo("200 [\"a;b\",3]");
  }

  @Test
  void whatDoesNotFitHasItsStatus() {
    assertThat(posted("/echo", "application/json", "\"" + "x".repeat(100) + "\""))
        .startsWith("413 ");
    assertThat(posted("/echo", "text/plain", "x")).startsWith("415 ");
    assertThat(api.told("POST", "/any", "1", "Accept", "text/html")).startsWith("406 ");
    assertThat(api.told("PUT", "/echo", "")).startsWith("405 ");
    assertThat(api.told("GET", "/secure", "")).startsWith("404 ");
    assertThat(api.told("GET", "/old/echo", "")).startsWith("404 ");
  }

  @Test
  void aRequestForAStatusThatThereIsNotIsRefusedBeforeAnythingIsDone() {
    assertThat(api.told("GET", "/asked/404", "")).isEqualTo("404 \"x\"");
    assertThat(COUNT).hasValue(1);
    for (String status : List.of("0", "42", "100", "1000", "-200", "abc", "null")) {
      assertThat(api.told("GET", "/asked/" + status, "")).startsWith("400 ").contains("200 to 599");
      assertThat(api.told("GET", "/refused/" + status, "")).isEqualTo("501 \"x\"");
    }
    assertThat(COUNT).hasValue(1);
  }

  @Test
  void aStatusOfAResultThatThereIsNotCountsAsNone() {
    for (String status : List.of("0", "42", "100", "1000", "1e30", "\"abc\"", "null", "{}")) {
      assertThat(posted("/told", "application/json", status)).isEqualTo("200 \"x\"");
    }
    assertThat(posted("/told", "application/json", "404")).isEqualTo("404 \"x\"");
    for (String status : List.of("204", "205", "304")) { // These have no body, whatever is said.
      assertThat(posted("/told", "application/json", status)).isEqualTo(status);
    }
  }

  @Test
  void aHeaderThatCannotHaveItsNameIsAFaultOfTheSpecification() {
    assertThat(api.told("GET", "/misnamed", "")).startsWith("500 ").contains("see its log");
    assertThat(api.told("OPTIONS", "/misnamed", "")).isEqualTo("204");
  }

  @Test
  void requestsAreCountedByThePathsOfTheSpecification() {
    assertThat(api.told("GET", "/things/secret-of-ann", "")).startsWith("2");

    Map<String, String> path = Map.of("api", "operations", "path", "/things/:name");
    assertThat(node.feature().measures())
        .filteredOn(each -> each.tags().entrySet().containsAll(path.entrySet()))
        .filteredOn(each -> "2xx".equals(each.tags().get("status")))
        .extracting(Feature.Measure::name, each -> each.value().intValue())
        .containsExactly(tuple("starling.gateway.requests", 1));
    assertThat(node.feature().measures().toString()).doesNotContain("secret-of-ann");
  }

  @Test
  void anEventIsPublishedAndItsIdTold() throws InterruptedException {
    BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    seller.subscribe("com.news", event -> heard.add(event.args().getFirst())).join();

    String told = posted("/news", "application/json", "{\"text\": \"sale\"}");

    assertThat(told).matches("200 [0-9]+");
    assertThat(heard.poll(60, TimeUnit.SECONDS)).isEqualTo("sale");
  }

  @Test
  void aTraceGoesFromTheRequestToTheCallAndTheEvent() throws InterruptedException {
    String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    seller.subscribe("com.news", event -> heard.add(event.details().attributes())).join();
    seller.register("com.traced", call -> call.details().attributes().toString()).join();

    assertThat(api.told("GET", "/traced", "", "traceparent", trace, "tracestate", "a=1"))
        .contains("_traceparent=" + trace, "_tracestate=a=1");
    assertThat(api.told("GET", "/traced", "")).isEqualTo("200 \"{}\"");
    assertThat(api.told("POST", "/wire", "", "traceparent", trace)).startsWith("200 ");
    assertThat(heard.poll(60, TimeUnit.SECONDS)).asString().contains("_traceparent=" + trace);
  }

  @Test
  void theIdOfAnEventIsAlsoWhereBondyHasIt() {
    assertThat(api.told("POST", "/wire", "")).matches("200 \\{\"id\":[0-9]+}");
  }

  /** Clients take an error for a reason to ask again, and would have it done twice. */
  @Test
  void whatIsDoneIsNoFailureWhenItsAnswerCannotBeMade() {
    assertThat(api.told("GET", "/numbered", "")).startsWith("200 {\"code\":\"done\"");
    assertThat(api.told("POST", "/orders", "")).startsWith("200 {\"code\":\"done\"");
    assertThat(api.told("GET", "/orders", "")).startsWith("500 ").contains("see its log");
  }

  @Test
  void anErrorKeepsItsStatusWhenItsAnswerCannotBeMade() {
    assertThat(api.told("PUT", "/orders", ""))
        .startsWith("501 {\"code\":\"wamp.error.no_such_procedure\"");
  }

  @Test
  void whatTheAnswerWantsOfTheRequestIsMissedBeforeAnythingIsDone() {
    int before = COUNT.get();
    assertThat(api.told("PATCH", "/orders", "{}")).startsWith("400 ").contains("customer");
    assertThat(COUNT).hasValue(before);
  }

  @Test
  void aCalleeThatLeavesIsToldAtOnce() throws InterruptedException {
    WampClient leaving = node.join("com.market", Authentication.wampCra("seller", "open sesame"));
    BlockingQueue<Object> called = new LinkedBlockingQueue<>();
    leaving
        .register(
            "com.leaving",
            call -> {
              called.add(call);
              return new CompletableFuture<>();
            })
        .join();
    CompletableFuture<String> answer = later("/leaving");
    assertThat(called.poll(60, TimeUnit.SECONDS)).isNotNull();

    leaving.close();

    assertThat(answer.join()).startsWith("502 {\"code\":\"wamp.error.canceled\"");
  }

  @Test
  void whoIsOverALimitIsToldWhenToComeBack() throws InterruptedException {
    BlockingQueue<CompletableFuture<Object>> waiting = new LinkedBlockingQueue<>();
    seller
        .register(
            "com.waiting",
            call -> {
              CompletableFuture<Object> answer = new CompletableFuture<>();
              waiting.add(answer);
              return answer;
            })
        .join();
    CompletableFuture<String> first = later("/waiting");
    CompletableFuture<String> second = later("/waiting");
    CompletableFuture<Object> one = waiting.poll(60, TimeUnit.SECONDS);
    CompletableFuture<Object> other = waiting.poll(60, TimeUnit.SECONDS);

    HttpResponse<String> refused = api.send("GET", "/waiting", "");

    assertThat(refused.statusCode()).isEqualTo(429);
    assertThat(refused.headers().firstValue("Retry-After")).contains("1");
    Objects.requireNonNull(one).complete("done");
    Objects.requireNonNull(other).complete("done");
    assertThat(List.of(first.join(), second.join())).containsOnly("204");
  }

  private static CompletableFuture<String> later(String path) {
    return CompletableFuture.supplyAsync(() -> api.told("GET", path, ""), THREADS);
  }

  @Test
  void anErrorHasAllThatIsKnownOfIt() {
    assertThat(api.told("GET", "/none", ""))
        .startsWith("501 ")
        .contains("\"error_uri\":\"wamp.error.no_such_procedure\"", "\"dispatched\":\"no\"");
  }

  @Test
  void specificationsAreAdministeredByHttp() {
    HttpAdmin admin = HttpAdmin.basic(node.listeners(), "com.market", "seller", "open sesame");
    String paths = "{\"/%s\": {\"get\": {\"action\": {\"type\": \"static\"}}}}";
    String two =
        Stream.of("tea", "cup")
            .map(
                id ->
                    "{\"id\": \"%s\", \"realm_uri\": \"com.market\", \"versions\": {\"1\": "
                            .formatted(id)
                        + "{\"base_path\": \"/\", \"paths\": %s}}}".formatted(paths.formatted(id)))
            .collect(Collectors.joining(", ", "[", "]"));

    assertThat(admin.tells("POST", "/api_specs", two)).startsWith("201 [{\"id\":\"tea\"");
    assertThat(admin.object("GET", "/api_specs/cup", null).keySet())
        .asString()
        .contains("versions");
    assertThat(admin.tells("GET", "/api_specs/cup/info", null))
        .isEqualTo("200 {\"id\":\"cup\",\"realm_uri\":\"com.market\",\"confined\":true}");
    assertThat(api.told("GET", "/cup", "")).isEqualTo("204");
    assertThat(admin.tells("DELETE", "/api_specs/cup", null)).isEqualTo("204");
    assertThat(admin.tells("GET", "/api_specs/cup", null)).startsWith("404 ");
    assertThat(api.told("GET", "/cup", "")).startsWith("404 ");
    assertThat(admin.tells("POST", "/services/load_api_spec", two.replace("static", "statick")))
        .startsWith("400 ")
        .contains(
            "/0/versions/1/paths/~1tea/get/action/type (line 1)", "/1/versions/1/paths/~1cup");
  }

  @Test
  void tokenPathsAreSharedWithinARealm() {
    for (String id : List.of("one", "two")) {
      String specification =
          """
          {"id": "%s", "realm_uri": "com.market", "defaults": {"security": {"type": "oauth2"}},
           "versions": {"1": {"base_path": "/shared", "paths": {
             "/%s": {"get": {"action": {"type": "static", "body": "x"}}}}}}}
          """
              .formatted(id, id);
      assertThat(SmallNode.outcome(seller, "starling.api.load", specification)).startsWith("done");
    }
    assertThat(api.told("GET", "/shared/oauth/jwks", "")).startsWith("200 ");
    assertThat(api.told("GET", "/shared/two", "")).startsWith("401 ");
  }

  @Test
  void replacingAnApiFailsNoRequest() {
    String specification =
        """
        {"id": "replaced", "realm_uri": "com.market", "versions": {"1": {"base_path": "/replaced",
          "paths": {"/:x": {"get": {
            "action": {"type": "wamp_call", "procedure": "com.echo", "args": ["NUMBER"]},
            "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}}}}}}
        """;
    seller.call("starling.api.load", specification).join();
    CompletableFuture<Void> replacing =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 30; i++) {
                String next = specification.replace("NUMBER", String.valueOf(i));
                seller.call("starling.api.load", next).join();
              }
            },
            THREADS);
    do {
      assertThat(api.told("GET", "/replaced/a", "")).startsWith("200 ");
    } while (!replacing.isDone());
    replacing.join();
    assertThat(api.told("GET", "/replaced/a", "")).isEqualTo("200 \"29\"");
  }
}
