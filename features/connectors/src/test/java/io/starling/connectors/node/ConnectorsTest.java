package io.starling.connectors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.connectors.node.RecordingService.Request;
import io.starling.connectors.node.RecordingService.Response;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTTP services as procedures, on a whole node. Each test has its own connector and path. */
@Timeout(120)
@FullTier
class ConnectorsTest {

  @TempDir private static Path directory;
  private static RecordingService service;
  private static TestNode node;
  private static WampClient admin;
  private static WampClient client;

  @BeforeAll
  static void start() throws IOException {
    service = new RecordingService();
    node =
        TestNode.start(
            directory,
            """
            realms:
              - {uri: shop, security_enabled: false}
              - uri: guarded
                authmethods: [wampcra]
                users: [{username: bob, password: secret-of-bob}]
                sources: [{usernames: all, authmethod: wampcra, cidr: 0.0.0.0/0}]
                grants: [{permissions: [wamp.call], roles: [bob], uri: starling.connector.load}]
            outbound: {allow: [127.0.0.1/32]}
            secrets: {key: {file: "%s", realms: [shop]}}
            """
                .formatted(Files.writeString(directory.resolve("key"), "hush/hush")));
    admin = node.administrator();
    client = node.join("shop", Authentication.anonymous());
  }

  @AfterAll
  static void stop() {
    node.close();
    service.close();
  }

  /** Loads a connector with the procedure {@code com.NAME}, whose requests go to {@code /NAME}. */
  private static void load(String name, String ofService, String ofProcedure) {
    load(name, service.url() + "/" + name, ofService, ofProcedure);
  }

  private static void load(String name, String url, String ofService, String ofProcedure) {
    String document =
        "name: %s\nbase_url: %s\n%s\nprocedures: [{uri: com.%1$s, %s}]"
            .formatted(name, url, ofService, ofProcedure);
    admin.call("starling.connector.load", "shop", document).join();
  }

  private static Object call(String name, Map<String, ?> kwargs) {
    return client.call(CallRequest.to("com." + name).withKwargs(kwargs)).join().value();
  }

  private static WampException error(String name, Map<String, ?> kwargs) {
    return (WampException) catchThrowable(() -> call(name, kwargs)).getCause();
  }

  private static String status(String name) {
    List<?> rows = (List<?>) admin.call("starling.connector.status", "shop").join().value();
    return rows.stream()
        .map(String::valueOf)
        .filter(row -> row.contains("name=" + name + ","))
        .findAny()
        .orElseThrow();
  }

  @Test
  void aCallBecomesARequestAndItsBodyTheResult() {
    service.on("pay", _ -> Response.of(201, "{\"paid\": true}"));
    load(
        "pay",
        "login: {type: bearer, token: {secret: key}}",
        "method: POST, path: '/{id}', query: {tag: '{{call.kwargs.tags}}'}, body: {sum:"
            + " '{{call.kwargs.sum}}'}");

    assertThat(call("pay", Map.of("id", "x/a b?", "tags", List.of("x", "y&z"), "sum", 7)))
        .isEqualTo(Map.of("paid", true));

    Request sent = service.requests("pay").getFirst();
    assertThat(sent.target()).isEqualTo("/pay/x%2Fa%20b%3F?tag=x&tag=y%26z");
    assertThat(sent.body()).isEqualTo("{\"sum\":7}");
    assertThat(sent.header("Authorization")).isEqualTo("Bearer hush/hush");
  }

  @Test
  void argumentsThatWouldChangeTheRequestsShapeAreRefusedUnsent() {
    load("strict", "", "path: '/{id}', headers: {X-Note: '{{call.kwargs.note}}'}");

    for (Map<String, ?> kwargs :
        List.of(
            Map.of("id", ".."),
            Map.of("id", "../admin"),
            Map.of("id", ""),
            Map.<String, String>of(),
            Map.of("id", "1", "note", "a\r\nHost: b"),
            Map.of("id", "1", "_headers", Map.of()))) {
      WampException error = error("strict", kwargs);
      assertThat(error.uri().toString()).as("%s", kwargs).isEqualTo("wamp.error.invalid_argument");
      assertThat(error.kwargs()).containsEntry("dispatched", "no");
    }
    assertThat(service.requests("strict")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "302, starling.error.bad_gateway", "400, wamp.error.invalid_argument",
        "403, wamp.error.not_authorized",
    "404, starling.error.not_found", "409, starling.error.conflict",
        "429, starling.error.rate_limited",
    "500, starling.error.bad_gateway", "503, wamp.error.unavailable", "504, wamp.error.timeout"
  })
  void statusesBecomeErrorsWithoutSecretsAndNeverOpenTheBreaker(int status, String uri) {
    String name = "status" + status;
    service.on(
        name,
        request ->
            Response.of(
                status, "{\"key\": \"" + request.header("X-Key") + "\"}", "Retry-After", "2"));
    load(name, "login: {type: header, name: X-Key, value: {secret: key}}", "method: GET");

    for (int i = 0; i < 7; i++) {
      WampException error = error(name, Map.of());
      assertThat(error.uri().toString()).isEqualTo(uri);
      assertThat(error.kwargs())
          .isEqualTo(
              Map.of(
                  "status",
                  (long) status,
                  "body",
                  Map.of("key", "(hidden)"),
                  "dispatched",
                  "yes",
                  "retry_after_ms",
                  2_000L));
    }
    assertThat(service.requests(name)).hasSize(7);
  }

  @Test
  void aTimeoutAndACancelCloseTheConnectionAndFreeTheSlot() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      load(
          "silent",
          "http://127.0.0.1:" + silent.getLocalPort(),
          "concurrency: 1\ntimeout: 1h",
          "method: POST");

      CompletableFuture<?> call = client.call("com.silent");
      try (Socket connection = silent.accept()) {
        assertThat(error("silent", Map.of()).args().toString()).contains("too many calls");
        call.cancel(false);
        connection.getInputStream().readAllBytes();
      }
      await().until(() -> status("silent").contains("in_flight=0"));
      client
          .call(CallRequest.to("com.silent").withTimeout(Duration.ofMillis(200)))
          .exceptionally(_ -> null)
          .join();
      await().until(() -> status("silent").contains("in_flight=0, results=0, errors=2"));
      assertThat(status("silent")).contains("concurrency=1");
    }
  }

  @ParameterizedTest
  @CsvSource({"PUT, 3", "POST, 1"})
  void onlyIdempotentRequestsAreRetried(String method, int attempts) throws IOException {
    String name = "broken" + attempts;
    service.on(
        name,
        _ -> {
          throw new IllegalStateException("closes the connection");
        });
    load(name, "", "method: " + method);

    WampException error = error(name, Map.of());

    assertThat(error.uri().toString()).isEqualTo("wamp.error.network_failure");
    assertThat(error.kwargs()).containsEntry("dispatched", "unknown");
    assertThat(service.requests(name)).hasSize(attempts);
  }

  @Test
  void anAddressOutsideTheAllowListOpensTheBreakerAndRaisesTheAlarm() {
    load("barred", service.url().replace("127.0.0.1", "127.0.0.2"), "retries: 0", "method: GET");

    assertThat(error("barred", Map.of()).args().toString())
        .contains("outbound.allow")
        .doesNotContain("127.0.0.2");
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(
            () -> error("barred", Map.of()).args().toString().contains("circuit breaker is open"));
    assertThat(status("barred")).contains("state=blocked");
    await()
        .until(
            () ->
                String.valueOf(admin.call("starling.alarm.list").join().value())
                    .contains("shop/barred"));
  }

  @Test
  void onlyTheStatusShowsTheAddressOfAServiceThatIsDown() throws IOException {
    try (SocketChannel closed = SocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
      String address = "127.0.0.1:" + closed.socket().getLocalPort();
      String login =
          "login: {type: oauth2, token_url: 'http://%s/token', client_id: a, client_secret:"
              + " {secret: key}}";
      load("down", "http://" + address, "retries: 0", "method: GET");
      load("tokenless", login.formatted(address), "method: GET");

      for (String name : List.of("down", "tokenless")) {
        WampException error = error(name, Map.of());
        assertThat(error.uri().toString()).isEqualTo("wamp.error.unavailable");
        assertThat(error.args() + " " + error.kwargs()).doesNotContain("127.0.0.1");
        assertThat(status(name)).contains(address);
      }
    }
  }

  @Test
  void aTokenIsReusedAndRenewedOnceAfter401() {
    AtomicInteger issued = new AtomicInteger();
    service.on(
        "token",
        _ -> Response.of(200, "{\"access_token\": \"t" + issued.incrementAndGet() + "\"}"));
    service.on(
        "oauth",
        request ->
            Response.of(request.header("Authorization").equals("Bearer t1") ? 401 : 200, "1"));
    load(
        "oauth",
        "login: {type: oauth2, token_url: '"
            + service.url()
            + "/token', client_id: app, client_secret: {secret: key}}",
        "method: POST");

    assertThat(List.of(call("oauth", Map.of()), call("oauth", Map.of()))).containsOnly(1L);

    assertThat(issued).hasValue(2);
    assertThat(service.requests("token").getFirst().header("Authorization"))
        .isEqualTo(HttpApi.basic("app", "hush%2Fhush"));
  }

  @Test
  void longResponsesArriveUpToTheLimit() {
    service.on(
        "long",
        request ->
            Response.of(
                200, '"' + "x".repeat(request.target().endsWith("1") ? 200_000 : 400_000) + '"'));
    load(
        "long",
        "response_size: 300KiB",
        "path: '/{n}', result: ['{{response.status}}', '{{response.body}}']");

    assertThat(call("long", Map.of("n", 1))).isEqualTo(List.of(200L, "x".repeat(200_000)));
    assertThat(error("long", Map.of("n", 2)).uri().toString())
        .isEqualTo("wamp.error.payload_size_exceeded");
  }

  @Test
  void anObjectCannotOverrideAParameterThatTheDocumentSets() {
    load(
        "owned",
        "",
        "query: {owner: me, a: '{{call.kwargs.a}}', b: {value: '{{call.kwargs.b}}', style: form}},"
            + " cookies: {c: '{{call.kwargs.a}}'}");

    call("owned", Map.of("a", Map.of("owner", "boss"), "b", Map.of("page", 2)));

    Request sent = service.requests("owned").getFirst();
    assertThat(sent.target()).isEqualTo("/owned?owner=me&a%5Bowner%5D=boss&page=2");
    assertThat(sent.header("Cookie")).isEqualTo("c%5Bowner%5D=boss");
    for (String member : List.of("owner", "Owner[]")) {
      assertThat(error("owned", Map.of("b", Map.of(member, "boss"))).args().toString())
          .contains("has the same name as another parameter");
    }
  }

  @Test
  void anEchoedQueryHidesItsSecret() {
    service.on("echo", request -> Response.of(401, '"' + request.target() + '"'));
    load("echo", "", "query: {key: {secret: key}}");

    assertThat(error("echo", Map.of()).kwargs()).containsEntry("body", "/echo?key=(hidden)");
  }

  @Test
  void aClientsRegistrationWins() {
    load("shared", "", "method: GET");
    var registration =
        client.register("com.shared", _ -> CompletableFuture.completedFuture("mine")).join();
    assertThat(call("shared", Map.of())).isEqualTo("mine");

    registration.unregister().join();
    assertThat(call("shared", Map.of())).isEqualTo(Map.of());
  }

  @Test
  void otherRealmsSecretsAndPlainUsersAreRefused() {
    String document = "name: a\nbase_url: " + service.url() + "\nprocedures: [{uri: com.a}]\n";
    WampClient bob = node.join("guarded", Authentication.wampCra("bob", "secret-of-bob"));

    assertThat(
            catchThrowable(() -> bob.call("starling.connector.load", "guarded", document).join()))
        .hasMessageContaining("only administrators");
    assertThat(
            catchThrowable(
                () ->
                    admin
                        .call(
                            "starling.connector.load",
                            "guarded",
                            document + "login: {type: bearer, token: {secret: key}}")
                        .join()))
        .hasMessageContaining("no secret 'key' for this realm");
  }

  @Test
  void anAgentCallsAnImportedOperation() throws IOException {
    service.on("pets", _ -> Response.of(200, "{\"name\": \"Rex\"}"));
    Path description =
        Files.writeString(
            directory.resolve("pets.yaml"),
            """
            openapi: 3.0.3
            paths:
              /pets/{petId}:
                get:
                  operationId: showPetById
                  summary: Shows a pet.
                  parameters: [{name: petId, in: path, required: true, schema: {type: integer}}]
            """);
    String imported =
        Commands.offline(
            "connector",
            "import",
            description.toString(),
            "--prefix",
            "com.zoo",
            "--base-url",
            service.url());
    Path document =
        Files.writeString(directory.resolve("zoo.yaml"), imported.substring("0 ".length()));
    assertThat(Commands.on(node, directory, "connector", "load", "shop", document.toString()))
        .startsWith("0 ");

    HttpApi http = new HttpApi(node.node().listeners());
    String accept = "application/json, text/event-stream";
    String session =
        http.send(
                "POST",
                "/mcp/shop",
                "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"initialize\", \"params\": {}}",
                "Accept",
                accept)
            .headers()
            .firstValue("mcp-session-id")
            .orElseThrow();
    String call =
        """
        {"jsonrpc": "2.0", "id": 2, "method": "tools/call",
         "params": {"name": "com_zoo_show_pet_by_id", "arguments": {"petId": 7}}}\
        """;

    assertThat(http.told("POST", "/mcp/shop", call, "Accept", accept, "Mcp-Session-Id", session))
        .contains("Rex");
    assertThat(service.requests("pets").getFirst().target()).isEqualTo("/pets/7");
  }
}
