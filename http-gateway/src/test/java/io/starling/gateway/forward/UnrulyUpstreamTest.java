package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.gateway.api.GatewayNode;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.Manner;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that follow each other on one connection to a service behind the gateway. */
@Timeout(60)
@FullTier
class UnrulyUpstreamTest {

  /** With one event loop, all requests have the same connections to choose from. */
  private static final String CONFIGURATION =
      """
      realms: [{uri: com.market}]
      gateway: {forward: {allow: [127.0.0.0/8]}}
      transport: {loops: 1}
      """;

  /** A request says how long it waits; 30 seconds are as long as need be. */
  private static final String ACTION =
      """
      {"action": {"type": "forward", "host": "URL",
                  "timeout": "{{request.query_params |> get(wait, 30000) |> integer}}"}}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "service", "realm_uri": "com.market", "defaults": {"timeout": 30000},
       "versions": {"1.0": {"base_path": "/", "paths": {"/[...]": {
         "get": ACTION, "head": ACTION, "put": ACTION, "post": ACTION}}}}}
      """
          .replace("ACTION", ACTION);

  private static SmallNode node;
  private static WampClient keeper;
  private static HttpApi api;

  private UnrulyService service;

  @BeforeAll
  static void startNode() {
    node = GatewayNode.start(CONFIGURATION);
    keeper = node.joinAsRoot();
    api = new HttpApi(node.listeners());
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @BeforeEach
  void start() throws IOException {
    serve(UnrulyService.of(asked -> Page.text("for " + path(asked))));
  }

  @AfterEach
  void stop() throws IOException {
    service.close();
  }

  private void serve(UnrulyService behind) {
    service = behind;
    keeper.call("starling.api.load", SPECIFICATION.replace("URL", behind.url())).join();
  }

  /** Does something else with the first connection that is opened, and is honest then. */
  private void serveFirst(UnrulyService.Script first) throws IOException {
    service.close();
    AtomicBoolean isFirst = new AtomicBoolean(true);
    serve(
        UnrulyService.scripted(
            line -> {
              if (isFirst.getAndSet(false)) {
                first.serve(line);
              }
              for (Asked asked = line.next(); asked != null; asked = line.next()) {
                line.send(Page.text("for " + path(asked)).whole());
              }
            }));
  }

  private static String path(Asked asked) {
    return asked.target().replaceAll("\\?.*", "");
  }

  private static String told(String path) {
    return api.told("GET", path, "");
  }

  /** An answer without an end goes on to the client for as long as the client wants it. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ENDLESS_BODY")
  void theNextOneGetsTheirOwnPage(Manner manner) {
    service.behave(asked -> path(asked).equals("/odd") ? manner : Manner.HONEST);
    assertThat(told("/before")).isEqualTo("200 for /before");

    String odd = told("/odd?wait=" + (manner.hasPage() ? 30_000 : 500));
    if (manner.hasPage()) {
      assertThat(odd).isEqualTo("200 for /odd");
    } else if (manner == Manner.WRONG_TYPE) {
      assertThat(odd).isEqualTo("200 <p>Log in, please");
    } else {
      assertThat(odd).matches("502 .*\"bad_gateway\".*|504 .*\"timeout\".*");
    }

    for (String next : new String[] {"/a", "/b", "/c"}) {
      assertThat(told(next)).isEqualTo("200 for " + next);
    }
  }

  @Test
  void interimAnswersLeaveTheConnectionAsItIs() {
    service.behave(Manner.EARLY_HINTS);

    assertThat(told("/a")).isEqualTo("200 for /a");
    assertThat(told("/b")).isEqualTo("200 for /b");

    assertThat(service.opened()).isEqualTo(1);
  }

  @Test
  void whoSpeaksWhileNobodyWaitsIsLeft() throws IOException {
    for (String unasked : new String[] {Page.STRAY.whole(), "H", "\r\n"}) {
      assertThat(told("/a")).isEqualTo("200 for /a");

      service.lines().getFirst().send(unasked);

      await().until(() -> service.lines().isEmpty());
      assertThat(told("/b")).isEqualTo("200 for /b");
    }
  }

  @Test
  void aSecondResponseEndsTheReuseOfConnections() throws IOException {
    assertThat(told("/a")).isEqualTo("200 for /a");
    service.lines().getFirst().send(Page.text("again").whole());
    await().until(() -> service.lines().isEmpty());

    assertThat(told("/b")).isEqualTo("200 for /b");
    assertThat(told("/c")).isEqualTo("200 for /c");

    assertThat(service.opened()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HEAD 200 1000000 |",
        "HEAD 200 4 |this",
        "GET 304 1000000 |",
        "GET 304 4 |this",
        "GET 204 4 |this"
      })
  void anAnswerWithoutABodyEndsWithItsHead(String answer) throws IOException {
    String[] words = answer.substring(0, answer.indexOf('|')).split(" ");
    String surplus = answer.substring(answer.indexOf('|') + 1);
    serveFirst(
        line -> {
          line.next();
          line.send(
              "HTTP/1.1 " + words[1] + " x\r\nContent-Length: " + words[2] + "\r\n\r\n" + surplus);
        });

    assertThat(api.told(words[0], "/first", "")).isEqualTo(words[1]);
    assertThat(told("/next")).isEqualTo("200 for /next");

    assertThat(service.opened()).isEqualTo(surplus.isEmpty() ? 1 : 2);
  }

  @Test
  void anEarlyAnswerArrivesAndTheRestOfTheBodyIsNoRequest() throws IOException {
    serveFirst(
        line -> {
          line.head();
          line.send(new Page(413, "text/plain", "too much").whole());
        });

    assertThat(api.told("PUT", "/large", "GET /smuggled HTTP/1.1\r\n\r\n".repeat(300_000)))
        .isEqualTo("413 too much");
    assertThat(told("/next")).isEqualTo("200 for /next");
    assertThat(service.asked()).extracting(Asked::target).containsExactly("/large", "/next");
  }

  @Test
  void anEarlyAnswerArrivesThoughTheServiceTakesNoMore() throws IOException {
    serveFirst(
        line -> {
          line.head();
          line.send(new Page(413, "text/plain", "too much").whole());
          line.close();
        });

    assertThat(api.told("PUT", "/large", "x".repeat(9_000_000))).isEqualTo("413 too much");
  }

  @Test
  void onlyWhatDoesNoHarmIsSentAgainOnANewConnection() {
    service.behave(
        asked -> asked.target().startsWith("/odd") ? Manner.CLOSED_BEFORE : Manner.HONEST);
    assertThat(told("/a")).isEqualTo("200 for /a");
    assertThat(api.told("POST", "/odd/post", "")).contains("the service has closed the connection");
    assertThat(told("/b")).isEqualTo("200 for /b");
    assertThat(told("/odd/get")).contains("the service has closed the connection");

    assertThat(service.asked())
        .extracting(Asked::target)
        .containsExactly("/a", "/odd/post", "/b", "/odd/get", "/odd/get");
  }

  @Test
  void aConnectionWhoseAnswerNobodyWantsAnyMoreIsClosed() {
    service.behave(asked -> asked.target().equals("/silent") ? Manner.SILENT : Manner.HONEST);
    URI silent = URI.create("http://" + node.listeners().get("http").getFirst() + "/silent");
    try (HttpClient impatient = HttpClient.newHttpClient()) {
      CompletableFuture<?> coming =
          impatient.sendAsync(HttpRequest.newBuilder(silent).build(), BodyHandlers.ofString());
      await().until(() -> service.asked().size() == 1);

      coming.cancel(true);

      await().until(() -> service.lines().isEmpty());
    }
    assertThat(told("/next")).isEqualTo("200 for /next");
  }
}
