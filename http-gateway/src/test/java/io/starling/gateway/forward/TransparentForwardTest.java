package io.starling.gateway.forward;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.gateway.api.GatewayNode;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is between a client and a service behind the gateway: nothing that either would notice. */
@Timeout(60)
@FullTier
class TransparentForwardTest {

  private static final String CONFIGURATION =
      """
      realms: [{uri: com.market}]
      gateway: {forward: {allow: [127.0.0.0/8], answer-size: 1KiB}}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "service", "realm_uri": "com.market",
       "versions": {"1.0": {"base_path": "/", "paths": {
         "/[...]": {"get": ACTION, "head": ACTION, "put": ACTION, "patch": ACTION, "post": ACTION},
         "/read": {"get": {"action": {"type": "forward", "host": "URL"},
                           "response": {"on_result": {"body": "{{action.result.body.price}}"}}}},
         "/excused": {"get": {"action": {"type": "forward", "host": "URL"},
                              "response": {"on_error": {"body": "{{action.error.body.why}}"}}}},
         "/headed": {"get": {"action": {"type": "forward", "host": "URL",
                                        "headers": {"X-Mine": "1"}}}},
         "/got": {"get": {"action": {"type": "forward", "host": "URL", "http_method": "get"}}},
         "/said": {"post": {"action": {"type": "forward", "host": "URL",
                                       "body": {"a": "{{request.body.a}}"}}}}}}}}
      """
          .replace("ACTION", "{\"action\": {\"type\": \"forward\", \"host\": \"URL\"}}");

  private static final int LARGE = 40 << 20;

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

  @AfterEach
  void stop() throws IOException {
    service.close();
  }

  private void serve(UnrulyService behind) {
    service = behind;
    keeper.call("starling.api.load", SPECIFICATION.replace("URL", behind.url())).join();
  }

  /** Answers each request with the same. */
  private void serve(String answer) throws IOException {
    serve(
        UnrulyService.scripted(
            line -> {
              while (line.next() != null) {
                line.send(answer);
              }
            }));
  }

  private static HttpResponse<InputStream> open(HttpClient client, String path) throws Exception {
    URI uri = URI.create("http://" + node.listeners().get("http").getFirst() + path);
    return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofInputStream());
  }

  @Test
  void theServiceIsToldTheTraceWhateverHeadersItGets() throws IOException {
    String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    serve(
        UnrulyService.of(
            asked -> Page.text(asked.header("traceparent") + " " + asked.header("tracestate"))));

    assertThat(api.told("GET", "/headed", "", "traceparent", trace, "tracestate", "a=1"))
        .isEqualTo("200 " + trace + " a=1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"image/png", "text/csv", "text/event-stream", "application/x-mine;q=0.3"})
  void whatTheClientLikesIsTheServicesBusiness(String accept) throws IOException {
    serve(UnrulyService.of(asked -> Page.text(asked.header("accept"))));

    assertThat(api.told("GET", "/picture", "", "Accept", accept)).isEqualTo("200 " + accept);
    assertThat(api.told("GET", "/caf%E9?q=%E9", "")).startsWith("200");
    assertThat(service.asked().getLast().target()).isEqualTo("/caf%E9?q=%E9");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Text/Event-Stream; charset=utf-8", "application/x-ndjson"})
  void whatComesInPiecesArrivesInPieces(String type) throws Exception {
    CountDownLatch hasArrived = new CountDownLatch(1);
    serve(
        UnrulyService.scripted(
            line -> {
              line.next();
              line.send("HTTP/1.1 200 OK\r\nContent-Type: " + type + "\r\n\r\nfirst");
              try {
                hasArrived.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
              line.send(" second");
            }));
    try (HttpClient client = HttpClient.newHttpClient()) {
      InputStream body = open(client, "/events").body();
      assertThat(new String(body.readNBytes(5), UTF_8)).isEqualTo("first");

      hasArrived.countDown();

      assertThat(new String(body.readAllBytes(), UTF_8)).isEqualTo(" second");
    }
  }

  @Test
  void whatWasReadOfARequestIsForgottenWhileItsAnswerFlows() throws Exception {
    serve(
        UnrulyService.scripted(
            line -> {
              line.next();
              line.send("HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\ndata: 1");
              line.awaitEnd();
            }));
    URI uri = URI.create("http://" + node.listeners().get("http").getFirst() + "/said");
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofByteArrays(large()))
            .build();
    long before = memory();
    try (HttpClient client = HttpClient.newHttpClient();
        InputStream events = client.send(request, BodyHandlers.ofInputStream()).body()) {
      assertThat(events.readNBytes(7)).hasSize(7);

      await().until(() -> memory() < before + (10 << 20));
    }
  }

  /** Returns a long record in JSON that takes little memory here. */
  private static List<byte[]> large() {
    List<byte[]> pieces =
        new ArrayList<>(Collections.nCopies(20, "x".repeat(1 << 20).getBytes(UTF_8)));
    pieces.addFirst("{\"a\": 1, \"b\": \"".getBytes(UTF_8));
    pieces.addLast("\"}".getBytes(UTF_8));
    return pieces;
  }

  private static long memory() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  @Test
  void aLargeAnswerArrivesWithItsLength() throws IOException {
    serve(Page.text("x".repeat(LARGE)).whole());

    HttpResponse<String> answer = api.send("GET", "/large", "");

    assertThat(answer.body()).hasSize(LARGE);
    assertThat(answer.headers().firstValueAsLong("Content-Length")).hasValue(LARGE);
    assertThat(service.opened()).isEqualTo(1);
  }

  @Test
  void theClientLearnsThatAnAnswerBreaksOff() throws IOException {
    serve(
        UnrulyService.scripted(
            line -> {
              line.next();
              line.send("HTTP/1.1 200 OK\r\nContent-Length: 999999\r\n\r\n" + "x".repeat(200_000));
            }));

    assertThatThrownBy(() -> api.send("GET", "/large", ""))
        .hasRootCauseInstanceOf(IOException.class);
  }

  @Test
  void nobodyReadsOnForAClientThatHasLeft() throws Exception {
    serve(
        UnrulyService.scripted(
            line -> {
              line.next();
              line.send("HTTP/1.1 200 OK\r\n\r\n");
              line.sendForEver("more ".repeat(1_000));
            }));
    try (HttpClient client = HttpClient.newHttpClient()) {
      InputStream body = open(client, "/endless").body();
      assertThat(body.readNBytes(1 << 20)).hasSize(1 << 20);

      body.close();

      await().until(() -> service.lines().isEmpty());
    }
  }

  @Test
  void anAnswerThatIsReadHereHasALimit() throws IOException {
    serve(Page.json("{\"price\": 3, \"more\": \"" + "x".repeat(2_000) + "\"}").whole());

    assertThat(api.told("GET", "/read", ""))
        .startsWith("502 ")
        .contains("gateway.forward.answer-size");
    assertThat(api.send("GET", "/unread", "").body()).hasSizeGreaterThan(2_000);
  }

  @Test
  void anAnswerWithoutItsBodyKeepsTheLength() throws IOException {
    serve("HTTP/1.1 200 OK\r\nContent-Length: 1234\r\n\r\n");
    assertThat(api.send("HEAD", "/page", "").headers().firstValueAsLong("Content-Length"))
        .hasValue(1234);
    service.close();

    serve("HTTP/1.1 304 Not Modified\r\nContent-Length: 1234\r\nETag: \"a\"\r\n\r\n");
    HttpResponse<String> known = api.send("GET", "/page", "");
    assertThat(known.statusCode()).isEqualTo(304);
    assertThat(known.headers().firstValueAsLong("Content-Length")).hasValue(1234);
  }

  @Test
  void theHeadOfAnAnswerThatIsReadHereIsThatOfTheWhole() throws IOException {
    serve(
        UnrulyService.of(
            asked -> Page.json(asked.method().equals("GET") ? "{\"price\": 3}" : "none")));

    HttpResponse<String> head = api.send("HEAD", "/read", "");

    assertThat(head.statusCode()).isEqualTo(200);
    assertThat(head.headers().firstValueAsLong("Content-Length")).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/excused", "/got"})
  void nobodyReadsOnForAClientThatWantsOnlyTheHead(String path) throws IOException {
    serve(
        UnrulyService.scripted(
            line -> {
              line.next();
              line.send("HTTP/1.1 200 OK\r\nX-Kind: endless\r\n\r\n");
              line.sendForEver("more ".repeat(1_000));
            }));

    assertThat(api.send("HEAD", path, "").headers().firstValue("X-Kind")).hasValue("endless");

    await().until(() -> service.lines().isEmpty());
    assertThat(service.opened()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "POST", "PATCH"})
  void aRequestWithoutABodySaysSo(String method) throws IOException {
    serve(UnrulyService.of(asked -> Page.text(asked.header("content-length"))));

    assertThat(api.told(method, "/thing", "")).isEqualTo("200 0");
  }

  @Test
  void aBodyThatTheSpecificationSaysHasTheTypeThatItIs() throws IOException {
    serve(UnrulyService.of(asked -> Page.text(asked.header("content-type") + asked.body())));

    assertThat(
            api.told("POST", "/said", "a=1", "Content-Type", "application/x-www-form-urlencoded"))
        .isEqualTo("200 application/json{\"a\":\"1\"}");
    assertThat(service.asked()).extracting(Asked::method).containsExactly("POST");
  }
}
