package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Limits;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.testing.FullTier;
import io.starling.transport.limits.ConnectionLimits;
import io.starling.transport.limits.SendLimits;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.SocketAddress;
import org.junit.jupiter.api.Test;

/** Limits on connections, and on the data that is queued for slow clients. */
@FullTier
class ListenerLimitsTest extends ListenerFixture {

  @Test
  void connectionsPerAddressAreLimited() throws IOException {
    restart(
        Limits.DEFAULT, TransportSettings.DEFAULT.with(ConnectionLimits.DEFAULT.withPerAddress(2)));
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));
    SocketAddress http = http();
    try (TestClient _ = TestClient.raw(raw, SerializerFormat.JSON);
        TestClient _ = TestClient.raw(raw, SerializerFormat.JSON)) {
      assertThatThrownBy(() -> TestClient.raw(raw, SerializerFormat.JSON))
          .hasMessageContaining("refused: [127, 64, 0, 0]");
      try (TestClient client = client(http)) {
        assertThat(status(client.upgrade("wamp.2.json", ""))).isEqualTo("503");
      }
      assertThat(node.count(TransportCounter.CONNECTIONS_REFUSED_ADDRESS)).isEqualTo(2);
    }
    await().until(() -> node.transport.connections() == 0);
    TestClient.raw(raw, SerializerFormat.JSON).close();
  }

  @Test
  void connectionsInAllAreLimited() throws IOException {
    restart(Limits.DEFAULT, TransportSettings.DEFAULT.with(ConnectionLimits.DEFAULT.withTotal(1)));
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));
    try (TestClient one = TestClient.raw(raw, SerializerFormat.JSON);
        TestClient two = TestClient.plain(raw, false, SerializerFormat.JSON)) {
      two.isAtEnd();
      one.join();
    }
    assertThat(node.count(TransportCounter.CONNECTIONS_REFUSED_TOTAL)).isEqualTo(1);
  }

  @Test
  void connectionsThatComeTooFastWait() throws IOException {
    restart(
        Limits.DEFAULT, TransportSettings.DEFAULT.with(ConnectionLimits.DEFAULT.withAcceptRate(5)));
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));

    // A busy machine needs more connections to exceed the rate. The later ones have to wait.
    int opened = 0;
    while (node.count(TransportCounter.ACCEPTS_PAUSED) < 3 && opened < 300) {
      TestClient.raw(raw, SerializerFormat.JSON).close();
      opened++;
    }

    long all = opened;
    assertThat(node.count(TransportCounter.ACCEPTS_PAUSED)).isGreaterThanOrEqualTo(3);
    await().until(() -> node.count(TransportCounter.CONNECTIONS_CLOSED) == all);
  }

  @Test
  void slowReceiverDoesNotHoldOthersUpAndIsBounded() throws IOException {
    restart(
        TestNode.queueLimits(1 << 20, 2 << 20, SlowReceiverPolicy.DROP), TransportSettings.DEFAULT);
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));
    try (TestClient slow = TestClient.raw(raw, SerializerFormat.MSGPACK).join();
        TestClient quick = TestClient.raw(raw, SerializerFormat.MSGPACK).join();
        TestClient publisher = TestClient.raw(raw, SerializerFormat.MSGPACK).join()) {
      slow.subscribe("com.example.topic");
      quick.subscribe("com.example.topic");
      String payload = "x".repeat(10_000);
      for (int i = 0; i < 3_000; i++) {
        publisher.publish("com.example.topic", i, payload);
        assertThat(quick.args(quick.receive(Event.class)).getFirst()).isEqualTo((long) i);
      }
      // What was dropped is missing, and what comes later arrives again.
      long next = -1;
      long last;
      do {
        last = next;
        next = (long) slow.args(slow.receive(Event.class)).getFirst();
        publisher.publish("com.example.topic", 10_000, "later");
        quick.receive(Event.class);
      } while (next == last + 1);
      assertThat(next).isEqualTo(10_000);
      assertThat(last).isLessThan(2_999);
    }
  }

  @Test
  void clientsThatDoNotReadAreCutWhenTooMuchIsQueuedForAllOfThem() throws IOException {
    restart(Limits.DEFAULT, TransportSettings.DEFAULT.with(new SendLimits(1 << 20)));
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));
    try (TestClient slow = TestClient.raw(raw, SerializerFormat.MSGPACK).join();
        TestClient quick = TestClient.raw(raw, SerializerFormat.MSGPACK).join();
        TestClient publisher = TestClient.raw(raw, SerializerFormat.MSGPACK).join()) {
      slow.subscribe("com.example.topic");
      quick.subscribe("com.example.topic");
      String payload = "x".repeat(8_000);
      for (int i = 0; node.transport.connections() == 3; i++) {
        publisher.publish("com.example.topic", i, payload);
        assertThat(quick.args(quick.receive(Event.class)).getFirst()).isEqualTo((long) i);
      }
      assertThat(node.count(TransportCounter.CLOSES_FORCED)).isOne();
      assertThat(node.transport.outboundBytes()).isZero();
    }
  }
}
