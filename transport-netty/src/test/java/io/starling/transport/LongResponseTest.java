package io.starling.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.SentEvents;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.limits.SilenceLimits;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Responses that come in pieces. */
@Timeout(60)
@FullTier
class LongResponseTest {
  private static final int PIECES = 32;
  private static final String PIECE = "x".repeat(1 << 20);

  /** The node often looks whether the client is there. */
  private static TransportSettings settings() {
    return TransportSettings.DEFAULT.with(
        SilenceLimits.DEFAULT.withPingInterval(Duration.ofMillis(1)));
  }

  private static void respond(HttpExchange exchange) {
    SentEvents events = SentEvents.begin(exchange, EmptyHttpHeaders.INSTANCE, Long.MAX_VALUE / 2);
    for (int i = 0; i < PIECES; i++) {
      events.send(null, PIECE);
    }
    events.end();
  }

  @Test
  void whoseConnectionEndsWithItGetsTheWholeResponse() throws IOException {
    TestNode node = TestNode.start(Limits.DEFAULT, settings());
    HttpRoutes routes = new HttpRoutes().add(HttpMethod.GET, "/", LongResponseTest::respond);
    SocketAddress address = node.open(Listener.adminHttp("http", routes, TestNode.ANY_PORT));
    try (TestClient client = TestClient.plain(address, true, SerializerFormat.JSON)) {
      assertThat(client.http("GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
          .startsWith("HTTP/1.1 200");

      assertThat(client.in.readAllBytes()).hasSizeGreaterThan(PIECES * PIECE.length());
    } finally {
      node.close();
    }
  }

  @Test
  void whoTakesNothingOfItIsCutOff() throws Exception {
    CompletableFuture<Boolean> hasLeft = new CompletableFuture<>();
    TestNode node = TestNode.start(Limits.DEFAULT, impatient(Duration.ofMillis(100)));
    SocketAddress address =
        node.open(Listener.adminHttp("http", longResponse(hasLeft), TestNode.ANY_PORT));
    try (TestClient client = TestClient.plain(address, true, SerializerFormat.JSON)) {
      client.out.write("GET /long HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));

      assertThat(hasLeft.get()).isFalse();
      assertThat(node.count(TransportCounter.UNFINISHED_STALLED)).isOne();
    } finally {
      node.close();
    }
  }

  /** The kernel takes no more for such a client for seconds. */
  @Test
  void whoReadsSlowlyGetsTheWholeResponse() throws IOException {
    CompletableFuture<Boolean> hasLeft = new CompletableFuture<>();
    TestNode node = TestNode.start(Limits.DEFAULT, impatient(Duration.ofSeconds(1)));
    SocketAddress address =
        node.open(Listener.adminHttp("http", longResponse(hasLeft), TestNode.ANY_PORT));
    try (TestClient client = TestClient.plain(address, true, SerializerFormat.JSON)) {
      client.out.write("GET /long HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));

      await()
          .atMost(Duration.ofSeconds(50))
          .pollInterval(Duration.ofMillis(10))
          .until(() -> client.in.readNBytes(100_000).length == 0 || hasLeft.isDone());

      assertThat(hasLeft).isCompletedWithValue(true);
    } finally {
      node.close();
    }
  }

  /** Settings with which nothing may stand still for long. */
  static TransportSettings impatient(Duration most) {
    return TransportSettings.DEFAULT.with(new ReceiveLimits(1_000, 1 << 20, most));
  }

  /** Responds to {@code /long} with more than the network holds, and tells whether it has left. */
  static HttpRoutes longResponse(CompletableFuture<Boolean> hasLeft) {
    return new HttpRoutes()
        .add(
            HttpMethod.GET,
            "/long",
            exchange -> {
              exchange.begin(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK));
              exchange
                  .write(Unpooled.wrappedBuffer(new byte[PIECES * PIECE.length()]))
                  .thenAccept(hasLeft::complete);
            });
  }
}
