package io.starling.transport;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain HTTP requests: routing, malformed and oversized requests, and suspended listeners. */
@FullTier
class HttpRequestsTest extends ListenerFixture {

  @Test
  void routesAreServedOneAfterTheOther() throws IOException {
    AtomicBoolean ready = new AtomicBoolean();
    HttpRoutes routes = pingRoutes();
    routes.add(
        HttpMethod.GET,
        "/ready",
        exchange ->
            exchange.respond(
                ready.get() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
                "state\n"));
    routes.add(
        HttpMethod.GET,
        "/metrics",
        exchange ->
            Thread.startVirtualThread(
                () ->
                    exchange.respond(
                        HttpResponseStatus.OK, "text/plain; version=0.0.4", "metric 1\n")));
    routes.addPrefix(
        HttpMethod.POST,
        "/echo",
        exchange ->
            exchange.respond(HttpResponseStatus.OK, exchange.path() + exchange.body().length));
    SocketAddress address = node.open(Listener.adminHttp("admin", routes, ANY));
    try (TestClient client = client(address)) {
      assertThat(get(client, "GET /ping")).endsWith("pong\n");
      assertThat(get(client, "GET /metrics")).contains("version=0.0.4").endsWith("metric 1\n");
      assertThat(get(client, "GET /ready")).startsWith("HTTP/1.1 503");
      ready.set(true);
      assertThat(get(client, "GET /ready")).startsWith("HTTP/1.1 200");
      assertThat(get(client, "GET /live")).startsWith("HTTP/1.1 200");
      assertThat(get(client, "DELETE /live")).startsWith("HTTP/1.1 405").contains("allow: GET");
      assertThat(get(client, "GET /nothing")).startsWith("HTTP/1.1 404");
      assertThat(get(client, "GET /ws")).startsWith("HTTP/1.1 404");
      assertThat(get(client, "POST /echo/a%20b")).endsWith("/echo/a b0");
      String two = "GET /ping HTTP/1.1\r\nHost: x\r\n\r\n";
      assertThat(client.http(two + two)).startsWith("HTTP/1.1 200");
      client.in.readNBytes(5);
      assertThat(client.http("")).startsWith("HTTP/1.1 200");
      client.in.readNBytes(5);
      assertThat(client.http("HEAD /ping HTTP/1.1\r\nHost: x\r\n\r\n"))
          .contains("content-length: 5");
      assertThat(get(client, "GET /ping")).endsWith("pong\n");
    }
  }

  @Test
  void allParametersOfAQueryAreRead() throws IOException {
    HttpRoutes routes =
        new HttpRoutes()
            .add(
                HttpMethod.GET,
                "/count",
                exchange -> exchange.respond(HttpResponseStatus.OK, "" + exchange.query().size()));
    SocketAddress address = node.open(Listener.adminHttp("admin", routes, ANY));
    String query = IntStream.range(0, 1_500).mapToObj(i -> "p" + i).collect(joining("&"));
    try (TestClient client = client(address)) {
      assertThat(get(client, "GET /count?" + query)).endsWith("\r\n1500");
    }
  }

  private static String get(TestClient client, String request) throws IOException {
    String head =
        client.http(request + " HTTP/1.1\r\nHost: localhost\r\ncontent-length: 0\r\n\r\n");
    String length = TestClient.header(head, "content-length");
    return head + new String(client.in.readNBytes(Integer.parseInt(length)), "UTF-8");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /ping HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nx",
        "POST /ping HTTP/1.1\r\n"
            + "Host: x\r\n"
            + "Content-Length: 1\r\n"
            + "Transfer-Encoding: chunked\r\n\r\n"
            + "0\r\n\r\n",
        "GET /ping HTTP/1.1\r\nHost : x\r\n\r\n",
        "GET /ping HTTP/1.1\r\nContent-Length: -1\r\n\r\n",
        "POST /ping HTTP/1.1\r\nHost: x\r\nContent-Length: +1\r\n\r\nx",
        "POST /ping HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
        "GET /ping HTTP/1.1\r\nHost: x\r\nX: a\u0000b\r\n\r\n",
        "nonsense\r\n\r\n"
      })
  void malformedRequestsAreRefused(String request) throws IOException {
    HttpRoutes routes = pingRoutes();
    SocketAddress address = node.open(Listener.adminHttp("admin", routes, ANY));
    try (TestClient client = client(address)) {
      assertThat(status(client.http(request))).isEqualTo("400");
      assertThat(client.isAtEnd()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "414, uri_too_long, GET /LONG HTTP/1.1|",
    "431, headers_too_long, GET / HTTP/1.1|Host: x|X: LONG|",
    "413, payload_size_exceeded, POST /x HTTP/1.1|Host: x|Content-Length: 9999999|",
    "413, payload_size_exceeded, "
        + "POST /x HTTP/1.1|Host: x|Content-Length: 9999999|Expect: 100-continue|",
    "408, request_timeout, GET / HTTP/1.1|Host",
    "505, version_not_supported, GET / HTTP/9.9|Host: x|",
    "404, not_found, GET / HTTP/1.1|Host: x|",
    "405, method_not_allowed, POST /live HTTP/1.1|Host: x|Content-Length: 0|"
  })
  void whatIsRefusedIsToldInJson(String status, String code, String request) throws Exception {
    HttpRoutes routes = pingRoutes();
    boolean isLate = status.equals("408");
    HttpSettings http = isLate ? impatient(HttpSettings.ADMIN) : HttpSettings.ADMIN;
    SocketAddress address = node.open(Listener.adminHttp("admin", routes, ANY).withHttp(http));
    String sent = request.replace("LONG", "a".repeat(20_000)).replace("|", "\r\n");
    try (TestClient client = node.connectAndSend(address, isLate ? sent : sent + "\r\n")) {
      String head = client.http("");
      assertThat(status(head)).isEqualTo(status);
      int length = Integer.parseInt(TestClient.header(head, "content-length"));
      assertThat(new String(client.in.readNBytes(length), "US-ASCII"))
          .startsWith("{\"code\":\"" + code + "\",\"message\":\"")
          .contains("\"description\":\"");
    }
  }

  @Test
  void aHandlerMayTakeLongerBodiesThanTheListener() throws IOException {
    HttpRoutes routes =
        new HttpRoutes()
            .withOthers(
                exchange -> exchange.respond(HttpResponseStatus.OK, "" + exchange.bodyLength()),
                3 << 20);
    SocketAddress address = node.open(Listener.adminHttp("admin", routes, ANY));
    try (TestClient client = client(address)) {
      String body = "x".repeat(2 << 20);
      String head = "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length();
      assertThat(status(client.http(head + "\r\n\r\n" + body))).isEqualTo("200");
    }
  }

  @Test
  void requestsGoElsewhereWhenTheirListenerIsSuspended() throws IOException {
    HttpRoutes routes = pingRoutes();
    SocketAddress address = node.open(Listener.http("http", ANY).withRoutes(routes));
    try (TestClient client = client(address)) {
      assertThat(client.http("GET /ping HTTP/1.1\r\nHost: x\r\n\r\n")).doesNotContain("close");
      client.in.readNBytes("pong\n".length());
      node.transport.suspend("http");
      assertThat(client.http("GET /ping HTTP/1.1\r\nHost: x\r\n\r\n"))
          .contains("connection: close");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /ws", "POST /wamp/longpoll/open", "POST /wamp/sse/open"})
  void oldConnectionOpensNoSessionWhenItsListenerIsSuspended(String opening) throws IOException {
    HttpRoutes routes = pingRoutes();
    try (TestClient client = client(node.open(Listener.http("http", ANY).withRoutes(routes)))) {
      client.http("GET /ping HTTP/1.1\r\nHost: x\r\n\r\n");
      client.in.readNBytes("pong\n".length());
      node.transport.suspend("http");
      assertThat(client.http(opening + " HTTP/1.1\r\nHost: x\r\n\r\n"))
          .startsWith("HTTP/1.1 503")
          .contains("connection: close");
    }
  }

  @Test
  void whoSendsNothingIsNotAnswered() throws IOException {
    SocketAddress address =
        node.open(
            Listener.adminHttp("admin", new HttpRoutes(), ANY)
                .withHttp(impatient(HttpSettings.ADMIN)));
    try (TestClient client = client(address)) {
      assertThat(client.isAtEnd()).isTrue();
    }
  }

  private static HttpSettings impatient(HttpSettings usual) {
    return usual
        .withTransports(usual.longPoll(), usual.eventStream(), null)
        .withRequestTimeout(Duration.ofSeconds(1));
  }

  private static HttpRoutes pingRoutes() {
    return new HttpRoutes()
        .add(HttpMethod.GET, "/ping", exchange -> exchange.respond(HttpResponseStatus.OK, "pong\n"))
        .add(
            HttpMethod.GET, "/live", exchange -> exchange.respond(HttpResponseStatus.OK, "live\n"));
  }
}
