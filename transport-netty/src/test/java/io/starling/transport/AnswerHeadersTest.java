package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.http.HttpSettings.Strangers;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What all answers of HTTP listeners say, whoever makes them. */
@Timeout(60)
@FullTier
class AnswerHeadersTest {

  private static final String PAGE = "https://shop.example.com";

  private final TestNode node = TestNode.start();
  private int listeners;

  @AfterEach
  void stop() {
    node.close();
  }

  /** Sends a request, in which a bar ends a line, and returns the head of the answer. */
  private String asked(String request, HttpSettings settings) throws IOException {
    HttpRoutes routes =
        new HttpRoutes()
            .add(HttpMethod.GET, "/page", it -> it.respond(HttpResponseStatus.OK, "hello"))
            .add(HttpMethod.GET, "/known", AnswerHeadersTest::notModified)
            .add(HttpMethod.GET, "/elsewhere", AnswerHeadersTest::withoutBody)
            .add(HttpMethod.GET, "/pieces", AnswerHeadersTest::inPieces);
    Listener listener = Listener.http("http" + ++listeners, TestNode.ANY_PORT).withHttp(settings);
    SocketAddress address = node.open(listener.withRoutes(routes));
    try (TestClient client = TestClient.plain(address, true, SerializerFormat.JSON)) {
      return client.http(
          request.replace("LONG", "a".repeat(20_000)).replace("|", "\r\n") + "\r\n\r\n");
    }
  }

  private String asked(String request) throws IOException {
    return asked(request, HttpSettings.DEFAULT);
  }

  private static void notModified(HttpExchange exchange) {
    exchange.respond(
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NOT_MODIFIED));
  }

  /** Answers as a service behind the node does, whose body stays there. */
  private static void withoutBody(HttpExchange exchange) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    response.headers().set(HttpHeaderNames.CONTENT_LENGTH, 1234);
    response.headers().set(HttpHeaderNames.DATE, "yesterday");
    exchange.respond(response);
  }

  private static void inPieces(HttpExchange exchange) {
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers().set(HttpHeaderNames.CONTENT_LENGTH, 6);
    exchange.begin(head);
    exchange.write(Unpooled.copiedBuffer("abc", StandardCharsets.US_ASCII));
    exchange.write(Unpooled.copiedBuffer("def", StandardCharsets.US_ASCII));
    exchange.end();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /page HTTP/1.1|Host: x",
        "GET /pieces HTTP/1.1|Host: x",
        "GET /none HTTP/1.1|Host: x",
        "GET /ws HTTP/1.1|Host: x",
        "POST /wamp/longpoll/open HTTP/1.1|Host: x|Content-Length: 0",
        "GET /LONG HTTP/1.1|Host: x",
        "GET / HTTP/1.1|Host: x|X: LONG",
        "POST / HTTP/1.1|Host: x|Content-Length: 99999999",
        "nonsense"
      })
  void eachTellsItsDate(String request) throws IOException {
    assertThat(TestClient.header(asked(request), "date")).matches("\\w{3}, \\d\\d .* GMT");
  }

  @ParameterizedTest
  @CsvSource({
    "413, POST / HTTP/1.1|Host: x|Origin: PAGE|Content-Length: 99999999",
    "413, POST / HTTP/1.1|Host: x|Origin: PAGE|Content-Length: 99999999|Expect: 100-continue",
    "400, GET /%zz HTTP/1.1|Host: x|Origin: PAGE"
  })
  void aPageCanReadWhyItsRequestIsRefused(String status, String request) throws IOException {
    String sent = request.replace("PAGE", PAGE);
    String head = asked(sent);

    assertThat(head).startsWith("HTTP/1.1 " + status);
    assertThat(TestClient.header(head, "access-control-allow-origin")).isEqualTo(PAGE);
    assertThat(TestClient.header(head, "vary")).isEqualTo("origin");
  }

  /** Nobody knows which page it is. */
  @ParameterizedTest
  @CsvSource({
    "414, GET /LONG HTTP/1.1|Host: x|Origin: PAGE",
    "431, GET / HTTP/1.1|Host: x|Origin: PAGE|X: LONG"
  })
  void anyPageCanReadThatItSaysTooMuch(String status, String request) throws IOException {
    String head = asked(request.replace("PAGE", PAGE));

    assertThat(head).startsWith("HTTP/1.1 " + status);
    assertThat(TestClient.header(head, "access-control-allow-origin")).isEqualTo("*");
  }

  @Test
  void pagesThatMayNotSendRequestsReadNothing() throws IOException {
    String request = "POST / HTTP/1.1|Host: x|Origin: " + PAGE + "|Content-Length: 99999999";
    for (HttpSettings strict :
        List.of(
            HttpSettings.DEFAULT.withPages(List.of("https://other"), Strangers.CHOSEN),
            HttpSettings.DEFAULT.withPages(List.of("*"), Strangers.REFUSED))) {
      assertThat(asked(request, strict))
          .startsWith("HTTP/1.1 413")
          .doesNotContain("access-control");
    }
  }

  @Test
  void whereStrangersReadNothingTheyDoNotReadThatEither() throws IOException {
    HttpSettings strict = HttpSettings.DEFAULT.withPages(List.of("*"), Strangers.REFUSED);

    assertThat(asked("GET /LONG HTTP/1.1|Host: x|Origin: " + PAGE, strict))
        .startsWith("HTTP/1.1 414")
        .doesNotContain("access-control");
  }

  @Test
  void anAnswerWithoutItsBodyHasTheLengthThatItWouldHaveOrNone() throws IOException {
    assertThat(length("HEAD /page HTTP/1.1|Host: x")).isEqualTo("5");
    assertThat(length("HEAD /elsewhere HTTP/1.1|Host: x")).isEqualTo("1234");
    assertThat(length("GET /known HTTP/1.1|Host: x")).isNull();
  }

  private String length(String request) throws IOException {
    return TestClient.header(asked(request), "content-length");
  }

  @Test
  void theDateOfAServiceBehindTheNodeStays() throws IOException {
    assertThat(TestClient.header(asked("HEAD /elsewhere HTTP/1.1|Host: x"), "date"))
        .isEqualTo("yesterday");
  }

  @Test
  void whoKnowsTheLengthOfABodyInPiecesTellsIt() throws IOException {
    String head = asked("GET /pieces HTTP/1.1|Host: x");

    assertThat(TestClient.header(head, "content-length")).isEqualTo("6");
    assertThat(TestClient.header(head, "transfer-encoding")).isNull();
  }
}
