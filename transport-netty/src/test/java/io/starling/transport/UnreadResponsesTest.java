package io.starling.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.SentEvents;
import io.starling.transport.limits.SendLimits;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP responses that clients do not read count towards {@code limits.outbound-size}. */
@Timeout(120)
@FullTier
class UnreadResponsesTest {

  private static final String LARGE = "x".repeat(16 << 20);

  private final AtomicBoolean hasResponded = new AtomicBoolean();

  private void respond(HttpExchange exchange) {
    if (exchange.path().equals("/events")) {
      SentEvents.begin(exchange, EmptyHttpHeaders.INSTANCE, Long.MAX_VALUE / 2).send(null, LARGE);
    } else {
      exchange.respond(HttpResponseStatus.OK, LARGE);
    }
    hasResponded.set(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/whole", "/events"})
  void aClientThatDoesNotReadIsDisconnectedAtTheLimit(String path) throws IOException {
    TransportSettings settings = TransportSettings.DEFAULT.with(new SendLimits(1 << 20));
    try (TestNode node = TestNode.start(Limits.DEFAULT, settings)) {
      HttpRoutes routes = new HttpRoutes().add(HttpMethod.GET, path, this::respond);
      SocketAddress address = node.open(Listener.adminHttp("http", routes, TestNode.ANY_PORT));
      try (TestClient client = TestClient.plain(address, true, SerializerFormat.JSON)) {
        client.out.write(("GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n").getBytes(US_ASCII));

        await()
            .atMost(Duration.ofSeconds(30))
            .until(() -> hasResponded.get() && node.transport.connections() == 0);

        assertThat(node.transport.outboundBytes()).isZero();
      }
    }
  }
}
