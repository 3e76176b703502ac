package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node in front of an HTTP service and of files. */
@Timeout(60)
@FullTier
class ApiForwardTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [wampcra]
          groups: [{name: keepers}]
          users: [{username: keeper, password: let me in, groups: [keepers]}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.call], roles: [keepers], uri: starling., match: prefix}]
      """;

  private static final String SPECIFICATION =
      """
      {"id": "service", "realm_uri": "com.market", "defaults": {"timeout": 30000},
       "versions": {"1.0": {"base_path": "/", "paths": {
         "/service/[...]": {
           "get": {"action": {"type": "forward", "host": "http://127.0.0.1:PORT"}},
           "put": {"action": {"type": "forward", "host": "http://127.0.0.1:PORT"},
                   "response": {"on_result": {"body": {"sent": "{{request.body.a}}"}}}},
           "post": {
             "action": {"type": "forward", "host": "http://127.0.0.1:PORT", "path": "/service/new",
                        "headers": {"x-user": "{{request.headers.x-name}}"}},
             "response": {"on_result": {"status_code": 202,
                                        "body": {"told": "{{action.result.body}}"}}}}},
         "/users/:name": {"get": {
           "action": {"type": "forward", "host": "http://127.0.0.1:PORT",
                      "http_method": "{{request.query_params |> get(m, get)}}",
                      "path": "\\"/service/{{request.bindings.name}}/of\\"",
                      "query_string": "\\"q={{request.query_params |> get(q, '')}}\\""}}},
         "/silent": {"get": {"action": {"type": "forward", "host": "http://127.0.0.1:PORT",
                                        "path": "/silent", "timeout": 300}}},
         "/shaky": {
           "get": {"action": {"type": "forward", "host": "http://127.0.0.1:PORT", "retries": 1}},
           "post": {"action": {"type": "forward", "host": "http://127.0.0.1:PORT", "retries": 1}}},
         "/packed": {"get": {
           "action": {"type": "forward", "host": "http://127.0.0.1:PORT"},
           "response": {"on_result": {"body": {"cost": "{{action.result.body.price}}"}}}}},
         "/made": {"post": {
           "action": {"type": "forward", "host": "http://127.0.0.1:PORT", "path": "/service"},
           "response": {"on_result": {"body": {"at": "{{action.result.uri}}"}}}}},
         "/made/:what": {"post": {
           "action": {"type": "forward", "host": "http://127.0.0.1:PORT",
                      "path": "\\"/service/{{request.bindings.what}}\\""},
           "response": {"on_result": {"body": "{{action.result.headers.x-none}}"},
                        "on_error": {"body": "{{action.error.headers.x-none}}"}}}},
         "/sized": {"post": {"action": {
           "type": "forward", "host": "http://127.0.0.1:PORT",
           "path": "\\"/service/{{request.body_length}}\\""}}},
         "/gone": {"get": {"action": {"type": "forward", "host": "http://127.0.0.1:NOBODY"}}}}}}}
      """;

  @TempDir private Path directory;
  private final AtomicInteger requests = new AtomicInteger();
  private HttpServer service;

  /** Has a port, and does not listen. */
  private SocketChannel nobody;

  private SmallNode node;

  @BeforeEach
  void start() throws IOException {
    nobody = SocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext("/service", ApiForwardTest::serve);
    service.createContext("/packed", ApiForwardTest::servePacked);
    service.createContext("/silent", unanswered -> {});
    service.createContext("/shaky", this::serveEverySecond);
    service.start();
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
    nobody.close();
    service.stop(0);
  }

  /** Ends each other connection without an answer. */
  private void serveEverySecond(HttpExchange exchange) throws IOException {
    if (requests.incrementAndGet() % 2 == 0) {
      serve(exchange);
    } else {
      exchange.close();
    }
  }

  /** Packs its answer for who can unpack it. */
  private static void servePacked(HttpExchange exchange) throws IOException {
    String accepted = String.valueOf(exchange.getRequestHeaders().getFirst("Accept-Encoding"));
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    OutputStream body = exchange.getResponseBody();
    if (accepted.contains("gzip")) {
      exchange.getResponseHeaders().set("Content-Encoding", "gzip");
      exchange.sendResponseHeaders(200, 0);
      body = new GZIPOutputStream(body);
    } else {
      exchange.sendResponseHeaders(200, 0);
    }
    body.write("{\"price\": 3}".getBytes(StandardCharsets.UTF_8));
    body.close();
    exchange.close();
  }

  /** Says what it was asked. */
  private static void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String told =
        exchange.getRequestMethod()
            + " "
            + exchange.getRequestURI()
            + " "
            + exchange.getRequestHeaders().getFirst("X-User")
            + " "
            + body;
    byte[] octets = told.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "text/plain");
    exchange.getResponseHeaders().set("X-Service", "mine");
    exchange.getResponseHeaders().set("Location", "/service/1");
    exchange.sendResponseHeaders(
        switch (exchange.getRequestURI().getPath()) {
          case "/service/missing" -> 404;
          case "/service/moved" -> 307;
          case "/service/shown" -> 303;
          default -> 200;
        },
        octets.length);
    exchange.getResponseBody().write(octets);
    exchange.close();
  }

  private HttpApi api(String gateway) {
    node = GatewayNode.start(REALMS + gateway);
    WampClient keeper = node.join("com.market", Authentication.wampCra("keeper", "let me in"));
    String port = String.valueOf(service.getAddress().getPort());
    String noPort = String.valueOf(nobody.socket().getLocalPort());
    keeper
        .call("starling.api.load", SPECIFICATION.replace("PORT", port).replace("NOBODY", noPort))
        .join();
    return new HttpApi(node.listeners());
  }

  @Test
  void aRequestIsForwardedAsItCame() {
    HttpApi api = api("gateway: {forward: {allow: [127.0.0.0/8]}}\n");
    HttpResponse<String> answer = api.send("GET", "/service/a%2Fb?x=1&y=%20", "", "X-User", "ann");
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.body()).isEqualTo("GET /service/a%2Fb?x=1&y=%20 ann ");
    assertThat(answer.headers().firstValue("Content-Type")).contains("text/plain");
    assertThat(answer.headers().firstValue("X-Service")).contains("mine");
    assertThat(api.told("GET", "/service/missing", "")).startsWith("404 GET /service/missing");
    assertThat(api.told("POST", "/service/x?q=1", "{ }", "X-Name", "eve"))
        .isEqualTo("202 {\"told\":\"POST /service/new?q=1 eve { }\"}");
    assertThat(api.told("PUT", "/service/x", "{\"a\": 1}", "Content-Type", "application/json"))
        .isEqualTo("200 {\"sent\":1}");
    assertThat(api.told("GET", "/gone", "")).startsWith("502 ");
    assertThat(api.told("GET", "/silent", "")).startsWith("504 ");
  }

  @Test
  void answersThatAreRewrittenComeUnpacked() {
    HttpApi api = api("gateway: {forward: {allow: [127.0.0.0/8]}}\n");

    assertThat(api.told("GET", "/packed", "", "Accept-Encoding", "gzip, br"))
        .isEqualTo("200 {\"cost\":3}");
  }

  @Test
  void whatIsMadeIsNotMadeAgainForTheAnswer() {
    HttpApi api = api("gateway: {forward: {allow: [127.0.0.0/8]}}\n");

    assertThat(api.told("POST", "/made", "")).isEqualTo("200 {\"at\":\"/service/1\"}");
    assertThat(api.told("POST", "/made/order", "")).startsWith("200 {\"code\":\"done\"");
    assertThat(api.told("POST", "/made/missing", "")).startsWith("404 {\"code\":\"bad_gateway\"");
  }

  /** The service has done nothing, but where it answers a POST with "see other". */
  @Test
  void whatIsRedirectedIsNotDone() {
    HttpApi api = api("gateway: {forward: {allow: [127.0.0.0/8]}}\n");

    assertThat(api.told("POST", "/made/moved", "")).startsWith("500 {\"code\":\"internal_error\"");
    assertThat(api.told("POST", "/made/shown", "")).startsWith("200 {\"code\":\"done\"");
  }

  @Test
  void theSlashAtTheEndAndTheLengthAreForwarded() {
    HttpApi api = api("gateway: {forward: {allow: [127.0.0.0/8]}}\n");

    assertThat(api.told("GET", "/service/folder/", "")).startsWith("200 GET /service/folder/ ");
    assertThat(api.told("POST", "/sized", "12345")).startsWith("200 POST /service/5 ");
  }

  @Test
  void nobodyLeavesThePathThatIsForwarded() {
    HttpApi api = api("gateway: {forward: {allow: [127.0.0.0/8]}}\n");

    assertThat(api.told("GET", "/service/../shaky", "")).startsWith("400 ");
    assertThat(api.told("GET", "/service/a/%2E./%2e%2E/shaky", "")).startsWith("400 ");
    assertThat(api.told("GET", "/service/..a/b..", "")).startsWith("200 GET /service/..a/b.. ");
  }

  @Test
  void whatDoesNoHarmIsSentAgain() {
    HttpApi api = api("gateway: {forward: {allow: [127.0.0.0/8]}}\n");

    assertThat(api.told("GET", "/shaky", "")).startsWith("200 GET /shaky ");
    assertThat(api.told("POST", "/shaky", "{}")).startsWith("502 ");

    assertThat(requests).hasValue(3);
  }

  @Test
  void whatIsPutIntoATargetStaysWhereItIsPut() {
    HttpApi api = api("gateway: {forward: {allow: [127.0.0.0/8]}}\n");
    assertThat(api.told("GET", "/users/a%20b?q=1%262", ""))
        .startsWith("200 GET /service/a%20b/of?q=1%262 ");
    assertThat(api.told("GET", "/users/a%2F..%3Fx%0D%0AHost:%20y", ""))
        .startsWith("200 GET /service/a%2F..%3Fx%0D%0AHost%3A%20y/of?q= ");
    assertThat(api.told("GET", "/users/%2E%2E", "")).startsWith("400 ");
    assertThat(api.told("GET", "/users/a?m=no%20method", "")).startsWith("400 ");
  }

  @Test
  void onlyAllowedAddressesAreReached() {
    HttpApi api = api("");
    assertThat(api.told("GET", "/service/a", "")).startsWith("502 {\"code\":\"bad_gateway\"");
  }

  @Test
  void filesAreServed() throws IOException {
    Path web = Files.createDirectories(directory.resolve("web/sub"));
    Files.writeString(directory.resolve("web/index.html"), "<p>hello</p>");
    Files.writeString(web.resolve("a b.txt"), "0123456789");
    Files.writeString(directory.resolve("web/.hidden"), "secret");
    Files.writeString(directory.resolve("outside.txt"), "secret");
    Files.createSymbolicLink(web.resolve("link.txt"), directory.resolve("outside.txt"));
    HttpApi api = api("gateway: {files: [{path: /web, directory: '" + directory + "/web'}]}\n");

    HttpResponse<String> page = api.send("GET", "/web/", "");
    assertThat(page.body()).isEqualTo("<p>hello</p>");
    assertThat(page.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
    String tag = page.headers().firstValue("ETag").orElseThrow();
    assertThat(api.send("GET", "/web/", "", "If-None-Match", tag).statusCode()).isEqualTo(304);
    assertThat(api.send("GET", "/web", "").headers().firstValue("Location")).contains("/web/");
    assertThat(api.told("GET", "/web/sub/a%20b.txt", "", "Range", "bytes=2-4"))
        .isEqualTo("206 234");
    assertThat(api.told("GET", "/web/sub/a%20b.txt", "", "Range", "bytes=-2")).isEqualTo("206 89");
    assertThat(api.told("GET", "/web/sub/a%20b.txt", "", "Range", "bytes=20-")).isEqualTo("416");
    for (String path :
        new String[] {
          "/.hidden", "/sub/link.txt", "/%2e%2e/outside.txt", "/..%2Foutside.txt", "/no"
        }) {
      assertThat(api.told("GET", "/web" + path, "")).as(path).startsWith("404 ");
    }
  }

  @Test
  void aFileMayBeLongerThanTwoGigabytes() throws IOException {
    long size = 3L << 30;
    Path web = Files.createDirectories(directory.resolve("web"));
    try (RandomAccessFile film = new RandomAccessFile(web.resolve("film.mp4").toFile(), "rw")) {
      film.seek(size - 3);
      film.write("end".getBytes(StandardCharsets.US_ASCII)); // The rest takes no room on the disk.
    }
    HttpApi api = api("gateway: {files: [{path: /web, directory: '" + web + "'}]}\n");

    assertThat(api.told("GET", "/web/film.mp4", "", "Range", "bytes=-3")).isEqualTo("206 end");
    assertThat(api.send("HEAD", "/web/film.mp4", "").headers().firstValueAsLong("Content-Length"))
        .hasValue(size);
    try (HttpClient client = HttpClient.newHttpClient();
        InputStream body = opened(client, "/web/film.mp4")) {
      assertThat(body.readNBytes(5_000_000)).containsOnly(0).hasSize(5_000_000);
    }
  }

  private InputStream opened(HttpClient client, String path) {
    URI uri = URI.create("http://" + node.listeners().get("http").getFirst() + path);
    return client
        .sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofInputStream())
        .join()
        .body();
  }

  /** Whoever may write there could otherwise have a folder show any file of the node. */
  @Test
  void theIndexOfAFolderIsAFileOfTheDirectory() throws Exception {
    Path web = Files.createDirectories(directory.resolve("web"));
    Path outside = Files.writeString(directory.resolve("outside.txt"), "secret");
    Path hidden = Files.writeString(web.resolve(".hidden"), "secret");
    Path volume = Files.createDirectories(web.resolve("..2026_12_24"));
    Files.writeString(volume.resolve("index.html"), "of a volume");
    Files.createSymbolicLink(index(web, "outside"), outside);
    Files.createSymbolicLink(index(web, "hidden"), hidden);
    Files.createSymbolicLink(index(web, "volume"), volume.resolve("index.html"));
    Files.createDirectories(index(web, "folder"));
    Files.createSymbolicLink(web.resolve("elsewhere"), directory);
    assertThat(new ProcessBuilder("mkfifo", index(web, "pipe").toString()).start().waitFor())
        .isZero();
    HttpApi api = api("gateway: {files: [{path: /web, directory: '" + web + "'}]}\n");

    for (String folder : new String[] {"outside", "hidden", "folder", "pipe"}) {
      assertThat(api.told("GET", "/web/" + folder + "/", "")).as(folder).startsWith("404 ");
    }
    assertThat(api.told("GET", "/web/elsewhere/outside.txt", "")).startsWith("404 ");
    assertThat(api.told("GET", "/web/volume/", "")).isEqualTo("200 of a volume");
  }

  private static Path index(Path web, String folder) throws IOException {
    return Files.createDirectories(web.resolve(folder)).resolve("index.html");
  }
}
