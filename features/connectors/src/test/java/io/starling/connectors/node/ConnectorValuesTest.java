package io.starling.connectors.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampException;
import io.starling.connectors.node.RecordingService.Response;
import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a connector sends and returns: values keep their meaning, and secrets stay in. */
@Timeout(120)
@FullTier
class ConnectorValuesTest {

  private static final String FORM = "content_type: application/x-www-form-urlencoded";

  private static ConnectorSite site;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    site = new ConnectorSite(directory);
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          query     | query: {status: '{{call.kwargs.status}}'}
          cookie    | cookies: {status: '{{call.kwargs.status}}'}
          form      | method: POST, content_type: application/x-www-form-urlencoded, body: '{{call.kwargs}}'
          multipart | method: POST, content_type: multipart/form-data, body: '{{call.kwargs.status}}'
          """)
  void aSmallCallThatExpandsToAHugeRequestIsRefusedUnsent(String name, String procedure) {
    site.load(name, "", procedure);

    WampException error =
        site.error(
            name, Map.of("status", Map.of("k".repeat(2_000), Collections.nCopies(15_000, 0))));

    assertThat(error.kwargs()).containsEntry("dispatched", "no");
    assertThat(site.service.requests(name)).isEmpty();
  }

  @Test
  void aMissingArgumentLeavesOutOnlyItsOwnMember() {
    site.load(
        "refund",
        "",
        "method: POST, body: {amount: '{{call.kwargs.amount}}', reason: '{{call.kwargs.reason}}'},"
            + " query: {by: {value: {a: '{{call.kwargs.amount}}', r: '{{call.kwargs.reason}}'}}}");

    site.call("refund", Map.of("amount", 5));

    assertThat(site.sent("refund").body()).isEqualTo("{\"amount\":5}");
    assertThat(site.sent("refund").target()).isEqualTo("/refund?by%5Ba%5D=5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "body: ['{{call.kwargs.a}}', '{{call.kwargs.b}}']",
        "body: ['{{call.kwargs.b}}'], query: {a: '{{call.kwargs.a}}'}",
        "body: '{{call.kwargs.a |> merge({{call.kwargs.b}})}}'",
        "query: {q: ['{{call.kwargs.a.x}}', '{{call.kwargs.b}}']}",
        "headers: {Q: '\"{{call.kwargs.a.x}} {{call.kwargs.b}}\"'}"
      })
  void aValueThatLacksOneOfItsPartsIsRefused(String keys) {
    site.load("partial", "", "method: POST, " + keys);

    assertThat(site.error("partial", Map.of("a", Map.of("x", 1))).args().toString())
        .contains("call.kwargs.b is missing");
  }

  @Test
  void numbersAndBytesHaveTheirUsualSpelling() {
    site.load(
        "inv",
        "",
        "method: POST, path: '/{id}', query: {a: '{{call.kwargs.a}}', t:"
            + " '\"n{{call.kwargs.id}}\"'}, body: ['{{call.kwargs.id}}', '{{call.kwargs.a}}',"
            + " '{{call.kwargs.b}}']");
    site.load("fields", "", "method: POST, " + FORM + ", body: '{{call.kwargs}}'");

    site.call("inv", Map.of("id", 5e9, "a", 12345678.5, "b", new byte[] {1, 2, 3}));
    site.call("fields", Map.of("a", List.of(0.0005, 12345678.5)));

    assertThat(site.sent("inv").target()).isEqualTo("/inv/5000000000?a=12345678.5&t=n5000000000");
    assertThat(site.sent("inv").body()).isEqualTo("[5000000000,12345678.5,\"AQID\"]");
    assertThat(site.sent("fields").body()).isEqualTo("a=0.0005&a=12345678.5");
  }

  @Test
  void anUnquotedDecimalIsSentAsItIsWritten() {
    site.load(
        "versioned",
        "headers: {OData-Version: 4.0}",
        "method: POST, query: {v: 1.10, w: {value: 2.0}}, body: {price: 1.50}");

    site.call("versioned", Map.of());

    assertThat(site.sent("versioned").target()).isEqualTo("/versioned?v=1.10&w=2.0");
    assertThat(site.sent("versioned").header("OData-Version")).isEqualTo("4.0");
    assertThat(site.sent("versioned").body()).isEqualTo("{\"price\":1.5}");
  }

  @Test
  void aCompressedResponseIsDecompressedWithinTheLimit() throws IOException {
    try (ScriptedService service = new ScriptedService()) {
      site.load("zipped", service.url(), "response_size: 1KiB", "method: GET");

      assertThat(service.serve("zipped", gzipped("hello")).join()).isEqualTo("hello");
      assertThat(service.serve("zipped", gzipped("x".repeat(2_000))))
          .failsWithin(Duration.ofMinutes(1))
          .withThrowableThat()
          .withMessageContaining("payload_size_exceeded");
      assertThat(service.serve("zipped", response("Content-Encoding: br\r\n", "???")))
          .failsWithin(Duration.ofMinutes(1))
          .withThrowableThat()
          .withMessageContaining("bad_gateway");
    }
  }

  @Test
  void textThatIsInvalidInItsCharsetArrivesAsBytes() throws IOException {
    try (ScriptedService service = new ScriptedService()) {
      site.load("latin", service.url(), "", "method: GET");

      assertThat(service.serve("latin", response("", "café")).join())
          .isEqualTo("café".getBytes(ISO_8859_1));
    }
  }

  @Test
  void aServiceThatHasRespondedTwiceGetsANewConnectionForEachRequest() throws IOException {
    try (ScriptedService service = new ScriptedService()) {
      site.load("twice", service.url(), "", "method: GET");
      CompletableFuture<Object> first = callLater("twice");
      try (Socket connection = service.accept()) {
        write(connection, response("", "first"));
        assertThat(first.join()).isEqualTo("first");
        write(connection, response("", "stale"));
        assertThat(connection.getInputStream().read()).isEqualTo(-1);
      }

      assertClosesAfterTheResponse("twice", service);
    }
  }

  @Test
  void connectionsAreNotReusedIfTheDocumentSaysSo() throws IOException {
    try (ScriptedService service = new ScriptedService()) {
      site.load("fresh", service.url(), "reuse_connections: false", "method: GET");

      assertClosesAfterTheResponse("fresh", service);
    }
  }

  private static void assertClosesAfterTheResponse(String name, ScriptedService service)
      throws IOException {
    CompletableFuture<Object> call = callLater(name);
    try (Socket connection = service.accept()) {
      write(connection, response("", "own"));
      assertThat(call.join()).isEqualTo("own");
      connection.setSoTimeout(20_000); // A pooled connection stays open for 30 s.
      assertThat(connection.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void getListAndExportHideWhatADocumentSendsAndCanBeLoadedAgain() {
    site.load(
        "inline",
        site.service.url() + "/inline/planted?token=planted&x=planted",
        "headers: {Authorization: Bearer planted, X-Custom: planted, Accept: text/csv}",
        "method: POST, path: '/bot1:planted/send', cookies: {sid: planted},"
            + " query: {k: [planted, planted], q: '{{call.kwargs.q}}'}, body: {login: planted}");
    site.call("inline", Map.of());
    RecordingService.Request before = site.sent("inline");

    Object shown = site.administer("connector.get", "shop", "inline");
    site.administer("connector.load", "shop", shown);
    site.call("inline", Map.of());

    assertThat(shown.toString()).contains("text/csv", "{{call.kwargs.q}}", "/send");
    assertThat(
            List.of(
                    shown,
                    site.administer("connector.list", "shop"),
                    site.administer("realm.export", "shop"))
                .toString())
        .doesNotContain("planted");
    assertThat(site.sent("inline")).isEqualTo(before);
  }

  @Test
  void aWholeUrlCanBeANamedSecret() {
    site.service.on("private", request -> Response.of(404, Json.write(request.target())));
    site.load("hook", "{secret: url}", "", "path: /x");

    WampException error = site.error("hook", Map.of());

    assertThat(site.sent("private").target()).endsWith(ConnectorSite.URL_TOKEN + "/x");
    assertThat(error.kwargs() + site.status("hook")).doesNotContain(ConnectorSite.URL_TOKEN);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 400})
  void anEchoedSecretReachesTheCallerInNoEncoding(int status) {
    String key = ConnectorSite.KEY;
    String name = "echo" + status;
    site.load(name, "login: {type: header, name: X-Key, value: {secret: key}}", "method: GET");

    for (String echo :
        List.of(
            key,
            Json.write(key).replace("/", "\\/").replace("<", "\\u003c"),
            URLEncoder.encode(key, UTF_8),
            Base64.getEncoder().encodeToString(key.getBytes(UTF_8)),
            Base64.getUrlEncoder().encodeToString(("key=" + key).getBytes(UTF_8)))) {
      site.service.on(name, _ -> Response.of(status, Json.write(Map.of("got", echo))));

      Object body =
          status == 200
              ? site.call(name, Map.of())
              : site.error(name, Map.of()).kwargs().get("body");

      assertThat(body.toString()).as(echo).contains("(hidden)").doesNotContain("Live", "TGl2");
    }
  }

  @Test
  void aLiteralHeaderIsHiddenInEchoesWhateverItIsCalled() {
    String id = "7f3a9c1e-5b2d";
    site.load(
        "literal",
        "headers: {X-Shop: %s, X-Api-Key: {value: styled-key}}".formatted(id),
        "method: GET");

    site.service.on("literal", _ -> Response.of(401, Json.write(List.of(id, "styled-key"))));
    assertThat(site.error("literal", Map.of()).kwargs().get("body"))
        .isEqualTo(List.of("(hidden)", "(hidden)"));

    site.service.on("literal", _ -> Response.of(200, Json.write(Map.of("HTTP_X_SHOP", id))));
    assertThat(site.call("literal", Map.of())).isEqualTo(Map.of("HTTP_X_SHOP", "(hidden)"));

    site.service.on("literal", _ -> Response.of(200, Json.write(Map.of("seller", id))));
    assertThat(site.call("literal", Map.of())).as("no echo").isEqualTo(Map.of("seller", id));
  }

  @Test
  void seeOtherAfterAPostIsASuccess() {
    site.service.on("created", _ -> Response.of(303, "", "Location", "/orders/7"));
    site.load("created", "", "method: POST");

    assertThat(site.call("created", Map.of())).isEqualTo(Map.of("location", "/orders/7"));
  }

  @Test
  void aSmallCallCanStillMakeALargeRequest() {
    site.load("repeated", "", "method: POST, " + FORM + ", body: '{{call.kwargs}}'");

    site.call("repeated", Map.of("k".repeat(999), Collections.nCopies(1_000, 0)));

    assertThat(site.sent("repeated").body()).hasSize(1_000 * 1_002 - 1);
  }

  private static CompletableFuture<Object> callLater(String name) {
    return site.client.call("com." + name).thenApply(result -> result.value());
  }

  private static String response(String headers, String body) {
    return "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n%sContent-Length: %d\r\n\r\n%s"
        .formatted(headers, body.length(), body);
  }

  private static String gzipped(String text) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(text.getBytes(UTF_8));
    }
    return response("Content-Encoding: gzip\r\n", packed.toString(ISO_8859_1));
  }

  private static void write(Socket connection, String bytes) throws IOException {
    connection.getOutputStream().write(bytes.getBytes(ISO_8859_1));
  }

  /** A service whose responses the test writes byte by byte. */
  private static final class ScriptedService implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());

    ScriptedService() throws IOException {
      server.setSoTimeout(60_000);
    }

    String url() {
      return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Accepts a connection, and reads a request without a body. */
    Socket accept() throws IOException {
      Socket connection = server.accept();
      BufferedReader in =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), ISO_8859_1));
      while (!in.readLine().isEmpty()) {}
      return connection;
    }

    /** Calls a procedure, and responds to its request. */
    CompletableFuture<Object> serve(String name, String response) throws IOException {
      CompletableFuture<Object> call = callLater(name);
      try (Socket connection = accept()) {
        write(connection, response.replaceFirst("\r\n", "\r\nConnection: close\r\n"));
      }
      return call;
    }

    @Override
    public void close() throws IOException {
      server.close();
    }
  }
}
