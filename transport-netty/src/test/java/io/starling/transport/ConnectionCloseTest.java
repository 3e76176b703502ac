package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a connection closes after an error, a half-close or a shutdown. */
@FullTier
class ConnectionCloseTest extends ListenerFixture {

  @Test
  void garbageGetsAnAbortThatArrivesAndThenTheEnd() throws IOException {
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));
    try (TestClient client = TestClient.raw(raw, SerializerFormat.JSON).join()) {
      client.out.write(client.frame("{}".getBytes("UTF-8")));
      client.out.write(new byte[200_000]);
      client.out.flush();
      client.receive(io.starling.wamp.message.Abort.class);
      assertThat(client.isAtEnd()).as("closed without a reset").isTrue();
    }
  }

  @Test
  void clientThatShutsItsSideIsGone() throws IOException {
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));
    Socket socket = new Socket();
    try (TestClient client =
        TestClient.over(socket, raw, false, SerializerFormat.JSON).shakeHands(15).join()) {
      socket.shutdownOutput();
      assertThat(client.isAtEnd()).isTrue();
      await().until(() -> node.transport.connections() == 0);
    }
  }

  @Test
  void clientThatDoesNotCloseIsCut() throws IOException {
    SocketAddress http = http();
    try (TestClient client = TestClient.webSocket(http, SerializerFormat.JSON).join()) {
      client.out.write(0xF1);
      client.out.flush();
      assertThat(client.receiveFrame().closeCode()).isEqualTo(1002);
      await().until(() -> node.transport.connections() == 0);
      assertThat(node.count(TransportCounter.CLOSES_FORCED)).isEqualTo(1);
    }
  }

  @Test
  void closingSaysGoodbyeAndWaits() throws IOException {
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));
    SocketAddress http = http();
    try (TestClient one = TestClient.raw(raw, SerializerFormat.JSON).join();
        TestClient two = TestClient.webSocket(http, SerializerFormat.CBOR).join()) {
      Thread closing = Thread.startVirtualThread(() -> node.transport.close(Duration.ofMinutes(5)));
      for (TestClient client : List.of(one, two)) {
        Goodbye goodbye = client.receive(Goodbye.class);
        assertThat(goodbye.reason().toString()).contains("system_shutdown");
        client.close();
      }
      await().until(() -> !closing.isAlive());
      assertThatThrownBy(() -> TestClient.raw(raw, SerializerFormat.JSON))
          .isInstanceOf(IOException.class);
    }
  }
}
