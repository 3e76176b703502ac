package io.starling.distribution.entrances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.node.testing.TestNode;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.RealmKeys;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an agent keeps when its login, its issuer or its realm ends. */
@FullTier
@Timeout(120)
class AgentLoginsTest {

  private static final Uri ISSUER = Uri.of("https://issuer.example");
  private static final String SESSION = "Mcp-Session-Id";
  private static final String META = "io.modelcontextprotocol/";

  /** A login is checked again after five minutes, or after an idle one. */
  private static final Duration BEFORE_A_NEW_LOGIN = Duration.ofSeconds(30);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final RealmKeys keys =
      new RealmKeys(
          new MemorySecrets(new SecurityDirectory()), Duration.ofDays(30), Clock.systemUTC());
  private TestNode node;
  private WampClient root;
  private String token;
  private volatile Executor worker = Runnable::run;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    node = TestNode.start(folder, "");
    root = node.administrator();
    token = tokenUntil(Instant.now().plusSeconds(3600));
    createRealm();
  }

  private String tokenUntil(Instant expiry) {
    long expires = expiry.getEpochSecond();
    return keys.sign(
        ISSUER, "JWT", Map.of("iss", ISSUER.text(), "aud", "shop", "sub", "ann", "exp", expires));
  }

  @AfterEach
  void stop() {
    http.shutdownNow();
    node.close();
  }

  @Test
  void aStreamWhoseLoginHasEndedClosesWithoutAResponseAndCatchesUpLater() throws Exception {
    String session = initialize();
    try (Stream<String> lines = listen(session)) {
      root.call("starling.realm.update", "shop", Map.of("oauth2_issuers", List.of())).join();

      await().atMost(BEFORE_A_NEW_LOGIN).until(() -> ping(session) == 401);
      assertThat(lines).as("the official client reconnects only then").noneMatch(this::isError);
    }

    root.call("starling.realm.update", "shop", Map.of("oauth2_issuers", issuers())).join();
    try (Stream<String> lines = listen(session)) {
      assertThat(lines.anyMatch(line -> line.contains("tools/list_changed"))).isTrue();
    }
  }

  @Test
  void aNewRealmOfTheSameNameAcceptsNoSessionOrStateOfTheOldOne() throws Exception {
    String session = initialize();
    String state = (String) TaskCluster.at(ask(Map.of()), "result.requestState");
    assertThat(ask(Map.of("requestState", state))).contains("input_required");

    root.call(
            CallRequest.to("starling.realm.delete")
                .withArgs("shop")
                .withKwargs(Map.of("force", true)))
        .join();
    createRealm();

    await().until(() -> ask(Map.of()).contains("input_required"));
    assertThat(ask(Map.of("requestState", state))).contains("not issued for this request");
    assertThat(ping(session)).isEqualTo(404);
  }

  /** The negative case is a token that only the leeway for clocks still admits. */
  @ParameterizedTest
  @ValueSource(ints = {2, -5})
  void aCallThatWasAdmittedFinishesAfterItsTokenExpires(int secondsLeft) throws Exception {
    worker = CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS);
    token = tokenUntil(Instant.now().plusSeconds(secondsLeft));

    assertThat(ask(Map.of())).contains("input_required");
  }

  private boolean isError(String line) {
    return line.contains("\"error\"");
  }

  private List<?> issuers() {
    return List.of(
        Map.of(
            "issuer",
            ISSUER.text(),
            "jwks",
            keys.publicKeys(ISSUER),
            "audiences",
            List.of("shop")));
  }

  private void createRealm() {
    List<String> methods = List.of("oauth2", "wampcra");
    root.call(
            "starling.realm.create",
            Map.of(
                "uri", "shop",
                "authmethods", methods,
                "oauth2_issuers", issuers(),
                "users", List.of(Map.of("username", "ann", "password", "open-sesame")),
                "sources",
                    methods.stream()
                        .map(it -> Map.of("usernames", "all", "authmethod", it))
                        .toList(),
                "grants",
                    List.of(
                        Map.of(
                            "permissions", List.of("wamp.call", "wamp.register"),
                            "roles", List.of("ann"),
                            "uri", "com.ask"))))
        .join();
    Map<String, Object> description = Map.of("description", "Asks the user.", "format", "mcp");
    Payload question =
        Payload.of(List.of(), Map.of("resultType", "input_required", "requestState", "7"));
    node.join("shop", Authentication.wampCra("ann", "open-sesame"))
        .register(
            RegisterRequest.of("com.ask").withAttributes(Map.of("x_description", description)),
            _ -> CompletableFuture.supplyAsync(() -> question, worker))
        .join();
  }

  private String initialize() throws IOException, InterruptedException {
    return post(request("2025-11-25"), "initialize", Map.of("protocolVersion", "2025-11-25"))
        .headers()
        .firstValue(SESSION)
        .orElseThrow();
  }

  private int ping(String session) throws IOException, InterruptedException {
    return post(request("2025-11-25").header(SESSION, session), "ping", Map.of()).statusCode();
  }

  private Stream<String> listen(String session) throws IOException, InterruptedException {
    HttpRequest get = request("2025-11-25").header(SESSION, session).build();
    return http.send(get, BodyHandlers.ofLines()).body();
  }

  private String ask(Map<String, ?> more) throws IOException, InterruptedException {
    Map<String, Object> params = new HashMap<>(more);
    params.put("name", "com_ask");
    params.put(
        "_meta",
        Map.of(META + "protocolVersion", "2026-07-28", META + "clientCapabilities", Map.of()));
    HttpRequest.Builder call =
        request("2026-07-28").header("Mcp-Method", "tools/call").header("Mcp-Name", "com_ask");
    return post(call, "tools/call", params).body();
  }

  private HttpRequest.Builder request(String version) {
    String address = node.node().listeners().get("http").getFirst();
    return HttpRequest.newBuilder(URI.create("http://" + address + "/mcp/shop"))
        .header("Authorization", "Bearer " + token)
        .header("MCP-Protocol-Version", version)
        .header("Accept", "application/json, text/event-stream");
  }

  private HttpResponse<String> post(
      HttpRequest.Builder request, String method, Map<String, ?> params)
      throws IOException, InterruptedException {
    String body = Json.write(Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params));
    return http.send(request.POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
  }
}
