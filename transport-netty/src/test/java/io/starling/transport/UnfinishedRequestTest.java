package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What requests of HTTP can cost whose bodies come in pieces. */
@FullTier
class UnfinishedRequestTest {

  private static final String OPEN = "{\"protocols\":[\"wamp.2.json\"]}";

  private static final int BODY = 9_000;
  private static final String AHEAD =
      "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: " + BODY + "\r\n\r\n" + "x".repeat(BODY);

  private TestNode node;

  private SocketAddress address;

  private TestClient connect(ReceiveLimits limits) throws IOException {
    return connect(limits, Listener.http("http", TestNode.ANY_PORT));
  }

  private TestClient connect(ReceiveLimits limits, Listener listener) throws IOException {
    node = TestNode.start(Limits.DEFAULT, TransportSettings.DEFAULT.with(limits));
    address = node.open(listener);
    return connectAgain();
  }

  private TestClient connectAgain() throws IOException {
    return TestClient.plain(address, true, SerializerFormat.JSON);
  }

  private static void send(TestClient client, String text) throws IOException {
    client.out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    client.out.flush();
  }

  @AfterEach
  void everythingIsGivenBack() {
    node.close();
    assertThat(node.transport.unfinishedBytes()).isZero();
  }

  private static String post(String body) {
    return "POST /wamp/longpoll/open HTTP/1.1\r\nHost: x\r\n" + body;
  }

  private static String chunks(String body) {
    StringBuilder chunks = new StringBuilder("Transfer-Encoding: chunked\r\n\r\n");
    body.chars().forEach(octet -> chunks.append("1\r\n").append((char) octet).append("\r\n"));
    return chunks.toString();
  }

  @Test
  void piecesOfAnOctetBecomeOneBody() throws IOException {
    try (TestClient client = connect(ReceiveLimits.DEFAULT)) {
      String body = " ".repeat(20_000) + OPEN;
      assertThat(client.http(post(chunks(body) + "0\r\n\r\n"))).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void bodiesBeforeALoginAreShort() throws IOException {
    try (TestClient client = connect(new ReceiveLimits(1000, 1 << 20, Duration.ofMinutes(1)))) {
      assertThat(client.http(post(chunks(" ".repeat(1001))))).startsWith("HTTP/1.1 413");
    }
  }

  @Test
  void withoutRoomForTheRestOfItsBodyARequestIsRefused() throws IOException {
    try (TestClient client = connect(new ReceiveLimits(1000, 100, Duration.ofMinutes(1)))) {
      assertThat(client.http(post(chunks(" ".repeat(200))))).startsWith("HTTP/1.1 503");
      assertThat(node.count(TransportCounter.UNFINISHED_REFUSED)).isOne();
    }
  }

  @Test
  void shortBodiesHaveRoomWhenLongOnesHaveTakenAll() throws IOException {
    int room = 1 << 20;
    try (TestClient client = connect(new ReceiveLimits(room, room, Duration.ofMinutes(1)));
        TestClient stranger = connectAgain()) {
      send(stranger, post("Content-Length: " + room + "\r\n\r\n" + " ".repeat(room - 1)));
      await().until(() -> node.transport.unfinishedBytes() >= room);

      assertThat(client.http(post(chunks(OPEN) + "0\r\n\r\n"))).startsWith("HTTP/1.1 200");
    }
  }

  /** A client that does not wait for the answer to its first request. */
  private TestClient hasty(int room, CompletableFuture<HttpExchange> first) throws IOException {
    HttpRoutes routes =
        new HttpRoutes()
            .add(HttpMethod.GET, "/slow", first::complete)
            .add(HttpMethod.POST, "/", exchange -> exchange.respond(HttpResponseStatus.OK, ""));
    TestClient client =
        connect(
            new ReceiveLimits(1000, room, Duration.ofMinutes(1)),
            Listener.adminHttp("admin", routes, TestNode.ANY_PORT));
    send(client, "GET /slow HTTP/1.1\r\nHost: x\r\n\r\n" + AHEAD);
    return client;
  }

  @Test
  void requestsThatAreSentAheadCountAndAreAnsweredInTheirTurn() throws IOException {
    CompletableFuture<HttpExchange> first = new CompletableFuture<>();
    try (TestClient client = hasty(1 << 20, first)) {
      await().until(() -> node.transport.unfinishedBytes() > BODY);
      send(client, AHEAD.repeat(20));

      first.join().respond(HttpResponseStatus.ACCEPTED, "");

      assertThat(client.http("")).startsWith("HTTP/1.1 202");
      for (int i = 0; i < 21; i++) {
        assertThat(client.http("")).startsWith("HTTP/1.1 200");
      }
      await().until(() -> node.transport.unfinishedBytes() == 0);
    }
  }

  @Test
  void withoutRoomForRequestsThatAreSentAheadTheyAreRefusedBehindTheFirst() throws IOException {
    CompletableFuture<HttpExchange> first = new CompletableFuture<>();
    try (TestClient client = hasty(BODY / 2, first)) {
      await().until(() -> node.count(TransportCounter.UNFINISHED_REFUSED) == 1);

      first.join().respond(HttpResponseStatus.ACCEPTED, "");

      assertThat(client.http("")).startsWith("HTTP/1.1 202");
      assertThat(client.http("")).startsWith("HTTP/1.1 503").contains("connection: close");
    }
  }

  @Test
  void requestsThatCannotBeHandledYetCountUntilTheyCan() throws IOException {
    CompletableFuture<Runnable> held = new CompletableFuture<>();
    try (TestClient client = waiting(1 << 20, held)) {
      send(client, AHEAD);
      Runnable release = held.join();
      assertThat(node.transport.unfinishedBytes()).isGreaterThan(BODY);

      release.run();
      release.run();

      assertThat(node.transport.unfinishedBytes()).isZero();
      assertThat(client.http("")).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void withoutRoomARequestThatCannotBeHandledYetIsRefused() throws IOException {
    try (TestClient client = waiting(500, new CompletableFuture<>())) {
      assertThat(client.http("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\n{}"))
          .startsWith("HTTP/1.1 503");
      assertThat(node.count(TransportCounter.UNFINISHED_REFUSED)).isOne();
    }
  }

  /** A client of a service that has to ask somebody else before it handles a request. */
  private TestClient waiting(int room, CompletableFuture<Runnable> held) throws IOException {
    HttpRoutes routes =
        new HttpRoutes()
            .add(
                HttpMethod.POST,
                "/",
                exchange -> {
                  Runnable release = exchange.hold();
                  if (release == null) {
                    exchange.respond(HttpResponseStatus.SERVICE_UNAVAILABLE, "");
                  } else {
                    held.complete(release);
                    exchange.respond(HttpResponseStatus.OK, "");
                  }
                });
    return connect(
        new ReceiveLimits(1000, room, Duration.ofMinutes(1)),
        Listener.adminHttp("admin", routes, TestNode.ANY_PORT));
  }
}
