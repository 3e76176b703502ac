package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Limits;
import io.starling.router.port.Services;
import io.starling.testing.FullTier;
import io.starling.transport.limits.SendLimits;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Large results of the router's own procedures count towards {@code limits.outbound-size}. */
@Timeout(120)
@FullTier
class UnreadResultsTest {

  private static final long MIB = 1 << 20;

  @Test
  void aBurstOfCallsIsStoppedBeforeAllItsResultsAreEncoded() throws Exception {
    List<String> page = List.of("x".repeat(2 << 20));
    Services services = (_, _) -> call -> call.result(page);
    Limits limits = TestNode.queueLimits(512 * MIB, 512 * MIB, Limits.DEFAULT.slowReceiver());
    TransportSettings settings = TransportSettings.DEFAULT.with(new SendLimits(MIB));
    try (TestNode node = TestNode.start(limits, settings, services)) {
      SocketAddress address =
          node.open(Listener.rawTcp("raw", (InetSocketAddress) TestNode.ANY_PORT));
      try (TestClient client = TestClient.raw(address, SerializerFormat.JSON).join()) {
        node.whilePaused(
            () -> {
              for (int i = 0; i < 60; i++) {
                client.call("starling.page");
              }
              return client;
            });

        await().atMost(Duration.ofSeconds(60)).until(() -> node.transport.connections() == 0);

        // All results together have 120 MiB. The kernel's buffers take a few MiB.
        assertThat(node.count(TransportCounter.BYTES_OUT)).isLessThan(40 * MIB);
      }
    }
  }
}
