package io.starling.graphql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.InvocationHandler;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.testing.FullTier;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries and mutations over HTTP. */
@FullTier
class QueryTest {

  private static final String SCHEMA =
      """
      type Query {
        price(id: ID!): Float @call(procedure: "com.shop.price", args: ["{{args.id}}"])
        echo(a: JSON, n: SafeInt): JSON @call(procedure: "com.shop.echo")
        mapped(a: Int, b: Int): JSON
          @call(procedure: "com.shop.echo", args: ["{{args.a}}"], kwargs: {b: "{{args.b}}", c: 1})
        orders(count: Int!): [Order] @call(procedure: "com.shop.orders", args: ["{{args.count}}"])
        wrong(count: Int!): [Int] @call(procedure: "com.shop.orders", args: ["{{args.count}}"])
        text: Order @call(procedure: "com.shop.text")
        long: String @call(procedure: "com.shop.text")
        meet: Int @call(procedure: "com.shop.meet")
        waits: Int @call(procedure: "com.shop.waits")
        fails: Int @call(procedure: "com.shop.fails")
        found: Found @call(procedure: "com.shop.found")
      }
      type Mutation {
        add(n: Int!): Int @call(procedure: "com.shop.add", args: ["{{args.n}}"])
        announce(shop: ID!, text: String): Boolean
          @publish(topic: "com.shop.news.{{args.shop}}", args: ["{{args.text}}"])
      }
      union Found = Order
      type Order {
        id: SafeInt
        bytes: JSON
        next: Order
        single: Float @call(procedure: "com.shop.price", args: ["{{parent.id}}"])
        batched: String @call(procedure: "com.shop.names", args: ["{{parent.id}}"], batch: true)
        short: String @call(procedure: "com.shop.price", args: ["{{parent.id}}"], batch: true)
      }
      """;

  private static final List<Object> CALLS = new CopyOnWriteArrayList<>();
  private static final Map<String, String> OPEN = Map.of("realm", "open", "schema", "default");
  private static Shop shop;

  @BeforeAll
  static void start() {
    shop = new Shop();
    shop.admin("graphql.load", "open", SCHEMA);
    shop.admin("graphql.load", "shop", SCHEMA);
    serve("price", _ -> 2.5);
    serve("echo", call -> Map.of("got", List.of(call.args(), call.kwargs())));
    serve("text", _ -> "x".repeat(500_000));
    serve("found", _ -> Map.of("__typename", "Order", "id", 1L << 53));
    serve(
        "names", call -> ((List<?>) call.args().getFirst()).stream().map(id -> "#" + id).toList());
    serve(
        "orders",
        call ->
            IntStream.range(0, ((Number) call.args().getFirst()).intValue())
                .mapToObj(id -> Map.of("id", id))
                .toList());
    serve(
        "fails",
        _ -> {
          throw new WampException("com.shop.error.closed", List.of("closed"), Map.of("until", 9));
        });
  }

  private static void serve(String name, InvocationHandler handler) {
    InvocationHandler recorded =
        call -> {
          CALLS.add(name);
          return handler.handle(call);
        };
    shop.service.register("com.shop." + name, recorded).join();
  }

  @AfterEach
  void releasesItsMemory() {
    await().until(() -> shop.node.budget().used() == 0);
    CALLS.clear();
  }

  @AfterAll
  static void stop() {
    shop.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {price(id: 1)}                        | {'price':2.5}
          {echo(a: {b: [1.5, null]})}           | {'echo':{'got':[[],{'a':{'b':[1.5,null]}}]}}
          {echo(n: 9007199254740992)}           | {'echo':{'got':[[],{'n':9007199254740992}]}}
          {mapped(a: 1, b: 2)}                  | {'mapped':{'got':[[1],{'b':2,'c':1}]}}
          {mapped}                              | {'mapped':{'got':[[null],{'c':1}]}}
          {orders(count: 1) {id single}}        | {'orders':[{'id':0,'single':2.5}]}
          {found {... on Order {id}}}           | {'found':{'id':9007199254740992}}
          {__type(name: "Found") {kind}}        | {'__type':{'kind':'UNION'}}
          """)
  void resolvesFields(String query, String data) {
    assertThat(shop.query(query)).isEqualTo("{'data':" + data + "}");
  }

  @Test
  void aPersistedQueryIsAnsweredSoThatTheClientSendsItsText() {
    String extensions = "\"extensions\":{\"persistedQuery\":{\"version\":1,\"sha256Hash\":\"ab\"}}";

    HttpResponse<String> hashOnly = shop.post("/graphql/open", "{" + extensions + "}");
    HttpResponse<String> withText =
        shop.post("/graphql/open", "{\"query\":\"{price(id: 1)}\"," + extensions + "}");

    assertThat(hashOnly.statusCode()).isEqualTo(200);
    assertThat(hashOnly.body())
        .contains("\"message\":\"PersistedQueryNotSupported\"", "PERSISTED_QUERY_NOT_SUPPORTED");
    assertThat(withText.body()).isEqualTo("{\"data\":{\"price\":2.5}}");
    assertThat(shop.post("/graphql/open", "{}").statusCode()).isEqualTo(400);
  }

  @Test
  void answersRepeatedIntrospectionFields() {
    String fields = "__type(name: \"Order\") {fields {name}}";
    assertThat(shop.query("{" + aliases(2, fields) + "}")).startsWith("{'data':{'a0':{'fields'");
    String cycle = "fields {type {".repeat(9) + "name" + "}}".repeat(9);
    assertThat(shop.query("{__schema {types {" + cycle + "}}}")).doesNotContain("internal");
  }

  @Test
  void limitsTheDigitsOfNumbersButNotOfStringsOrComments() {
    String digits = "9".repeat(30_000);
    for (String number : List.of(digits, "1e" + digits, "[\"\\\"#\", 0." + digits + "]")) {
      assertThat(shop.query("{echo(a: " + number + ")}")).contains("20000 digits");
    }
    String strings = "[\"\\\"N\", \"\"\"\\\"\"\"N\"\"\"] # N\n".replace("N", digits);
    assertThat(shop.query("{echo(a: " + strings + ")}")).startsWith("{'data'");
  }

  @Test
  void makesOneBatchCallForAList() {
    assertThat(shop.query("{orders(count: 500) {batched}}"))
        .startsWith("{'data':{'orders':[{'batched':'#0'},{'batched':'#1'}")
        .endsWith("{'batched':'#499'}]}}");
    assertThat(CALLS).containsExactly("orders", "names");
    assertThat(shop.query("{orders(count: 2) {short}}")).contains("must return a list of 2 values");
  }

  @Test
  void runsQueryFieldsConcurrently() {
    CompletableFuture<Object> both = new CompletableFuture<>();
    serve("meet", _ -> CALLS.size() == 2 && both.complete(1) ? 1 : both);
    assertThat(shop.query("{a: meet b: meet}")).isEqualTo("{'data':{'a':1,'b':1}}");
  }

  @Test
  void runsMutationsInOrder() {
    CompletableFuture<Object> first = new CompletableFuture<>();
    serve("add", call -> call.args().getFirst().equals(1L) ? first : first.isDone() ? 2 : -1);
    var response =
        CompletableFuture.supplyAsync(() -> shop.query("mutation {a: add(n: 1) b: add(n: 2)}"));
    await().until(() -> !CALLS.isEmpty());
    shop.query("{price(id: 1)}"); // Uses the same session, so a concurrent b would be earlier.
    first.complete(1);
    assertThat(response.join()).isEqualTo("{'data':{'a':1,'b':2}}");
  }

  @Test
  void publishes() {
    CompletableFuture<Object> event = new CompletableFuture<>();
    shop.service.subscribe("com.shop.news.7", it -> event.complete(it.value())).join();
    assertThat(shop.query("mutation {announce(shop: 7, text: \"open\")}"))
        .isEqualTo("{'data':{'announce':true}}");
    assertThat(event.join()).isEqualTo("open");
  }

  @Test
  void reportsAWampErrorForItsFieldOnly() {
    assertThat(shop.query("{fails price(id: 1)}"))
        .contains("'message':'closed'", "'path':['fails']", "'data':{'fails':null,'price':2.5}")
        .contains("{'uri':'com.shop.error.closed','args':['closed'],'kwargs':{'until':9}}");
  }

  @Test
  void neverCallsJavaMethodsOfAResult() {
    assertThat(shop.query("{text {bytes}}")).contains("expects an object", "'bytes':null");
  }

  @Test
  void callsWithTheUsersPermissions() {
    shop.node
        .join("shop", Authentication.wampCra("ann", "secret"))
        .register("com.shop.echo", _ -> 1)
        .join();
    String query = "{\"query\": \"{echo price(id: 1)}\"}";
    assertThat(shop.post("/graphql/shop", query, "Authorization", Shop.ANN).body())
        .contains("\"echo\":1", "wamp.error.not_authorized");
    String introspection = "{\"query\": \"{__schema {types {name}}}\"}";
    assertThat(shop.post("/graphql/shop", introspection).statusCode()).isEqualTo(401);
    assertThat(
            shop.post(
                    "/graphql/shop",
                    query,
                    "Authorization",
                    Shop.ANN,
                    "Origin",
                    "https://example.com")
                .statusCode())
        .as("a password that a browser adds for a foreign page")
        .isEqualTo(401);
  }

  @Test
  void anEmptyAuthorizationHeaderIsNoLogin() {
    String query = "{\"query\": \"{__typename}\"}";

    assertThat(shop.post("/graphql/open", query, "Authorization", "").statusCode()).isEqualTo(200);
    assertThat(shop.post("/graphql/shop", query, "Authorization", "").statusCode()).isEqualTo(401);
  }

  @Test
  void passesTheTraceContextOn() {
    String parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    shop.service
        .register("com.shop.trace", call -> call.details().attributes().get("_traceparent"))
        .join();
    shop.admin(
        "graphql.load",
        "open",
        Map.of(
            "name", "traced", "schema", "type Query {t: ID @call(procedure: \"com.shop.trace\")}"));
    assertThat(
            shop.post("/graphql/open/traced", "{\"query\": \"{t}\"}", "traceparent", parent).body())
        .contains(parent);
  }

  @Test
  void refusesWhatABrowserSendsWithoutAPreflight() {
    assertThat(shop.send(shop.request("/api?query=%7Blong%7D").DELETE()).statusCode())
        .isEqualTo(405);
    String mutation = URLEncoder.encode("mutation {add(n: 1)}", StandardCharsets.UTF_8);
    assertThat(shop.send(shop.request("/api?query=" + mutation)).statusCode()).isEqualTo(405);
    assertThat(
            shop.post("/api", "{\"query\": \"{long}\"}", "Content-Type", "text/plain").statusCode())
        .isEqualTo(415);
    assertThat(CALLS).isEmpty();
  }

  private static String aliases(int count, String field) {
    return IntStream.range(0, count)
        .mapToObj(i -> "a" + i + ": " + field)
        .collect(Collectors.joining(" "));
  }

  @Test
  void refusesTooManyCallsBeforeMakingThem() {
    assertThat(shop.query("mutation {" + aliases(11, "add(n: 2)") + "}")).contains("graphql.calls");
    assertThat(shop.query("{orders(count: 10) {single}}")).contains("graphql.calls", "'data':null");
    assertThat(CALLS).containsExactly("orders");
    assertThat(shop.query("{orders(count: 9) {single}}")).doesNotContain("errors");
    Map<String, String> labels = Map.of("realm", "open", "schema", "default", "limit", "calls");
    assertThat(shop.node.measured("starling.graphql.limits.reached", labels)).isEqualTo(2);
  }

  @Test
  void refusesHugeAndDeepQueries() {
    assertThat(shop.query("{text {" + "next {".repeat(19) + "id" + "}".repeat(21)))
        .contains("graphql.depth");
    assertThat(shop.query("{a".repeat(5000) + "}".repeat(5000))).contains("'errors'");
    assertThat(shop.query("{" + aliases(1001, "__typename") + "}")).contains("graphql.fields");
    String doubling =
        IntStream.range(0, 50)
            .mapToObj(i -> "fragment F" + i + " on Query {...F" + (i + 1) + " ...F" + (i + 1) + "}")
            .collect(
                Collectors.joining(" ", "{__typename} ", "fragment F50 on Query {__typename}"));
    assertThat(shop.query(doubling)).contains("graphql.fields");
    assertThat(shop.query("{...F} fragment F on Query {...F}")).contains("'errors'");
    assertThat(shop.query(" ".repeat(300_000))).contains("graphql.request-size");
    String nested = "[".repeat(5000) + "]".repeat(5000);
    HttpResponse<String> response =
        shop.post(
            "/api",
            "{\"query\": \"query($a: JSON) {echo(a: $a)}\", \"variables\": {\"a\": "
                + nested
                + "}}");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(CALLS).isEmpty();
  }

  @Test
  void anAbandonedRequestEndsItsCallsAndReleasesItsMemory() throws InterruptedException {
    CompletableFuture<Object> result = new CompletableFuture<>();
    serve("waits", _ -> result);
    try (Shop.Socket socket = shop.join("open", "")) {
      socket.subscribe("q", "{long waits}");
      await().until(() -> CALLS.contains("waits") && shop.node.budget().used() > 500_000);
    }
    await().until(() -> shop.node.measured("starling.graphql.connections", OPEN) == 0);
    await().until(() -> shop.node.budget().used() == 0);
    assertThat(result).isNotDone();
  }

  @Test
  void aHugeResultFailsAlone() {
    assertThat(shop.query("{long}")).hasSizeGreaterThan(500_000);
    assertThat(shop.query("{" + aliases(10, "long") + "}")).contains("limits.values-per-request");
    assertThat(shop.query("{orders(count: 1000) {" + aliases(900, "id") + "}}"))
        .contains("limits.values-per-request");
    assertThat(shop.query("{wrong(count: 2000)}")).contains("more than 1000 errors");
    assertThat(shop.query("{price(id: 1)}")).isEqualTo("{'data':{'price':2.5}}");
  }
}
