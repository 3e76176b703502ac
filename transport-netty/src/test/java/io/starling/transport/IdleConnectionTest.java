package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How long connections of HTTP stay open between requests. */
@Timeout(120)
@FullTier
class IdleConnectionTest {
  private static final Duration IDLE = Duration.ofMinutes(2);
  private static final String REQUEST = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";

  private final TestNode node = TestNode.start();

  private TestClient connect(String name, Duration idle) throws IOException {
    HttpRoutes routes =
        new HttpRoutes()
            .add(HttpMethod.GET, "/", exchange -> exchange.respond(HttpResponseStatus.OK, ""));
    Listener listener = Listener.adminHttp(name, routes, TestNode.ANY_PORT);
    HttpSettings http =
        listener.http().withIdleTimeout(idle).withRequestTimeout(Duration.ofMinutes(10));
    SocketAddress address = node.open(listener.withHttp(http));
    return TestClient.plain(address, true, SerializerFormat.JSON);
  }

  private void assertStaysOpenFor(Duration idle, long since, TestClient client) throws IOException {
    long open = node.transport.connections();
    node.advanceTo(since + idle.toNanos() - 1);
    node.advanceTo(since + idle.toNanos() - 1); // Runs behind any close that the first one began.
    assertThat(node.count(TransportCounter.CONNECTIONS_CLOSED)).isZero();

    await()
        .until(
            () -> {
              node.advanceBy(idle);
              return node.transport.connections() < open;
            });
    client.in.readAllBytes();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aConnectionIsClosedWhenTheNextRequestDoesNotComeInTime() throws IOException {
    try (TestClient patient = connect("patient", Duration.ofMinutes(11));
        TestClient client = connect("short", IDLE)) {
      assertThat(patient.http(REQUEST)).startsWith("HTTP/1.1 200");
      assertThat(client.http(REQUEST)).startsWith("HTTP/1.1 200");
      long last = System.nanoTime();
      assertThat(client.http(REQUEST)).startsWith("HTTP/1.1 200");

      assertStaysOpenFor(IDLE, last, client);

      assertThat(patient.http(REQUEST)).as("has more time").startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void aConnectionOfHttp2IsClosedWithoutStreams() throws IOException {
    try (TestClient client = connect("http2", IDLE)) {
      long start = System.nanoTime();
      client.out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      client.out.write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0}); // SETTINGS that says nothing.
      client.out.flush();
      assertThat(client.in.read()).as("the node's SETTINGS").isNotNegative();

      assertStaysOpenFor(IDLE, start, client);
    }
  }
}
