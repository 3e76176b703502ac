package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.epoll.Epoll;
import io.starling.router.port.Limits;
import io.starling.router.port.Services;
import io.starling.testing.FullTier;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client whose replies cannot be written, as after a TCP reset. A Unix socket whose input is shut
 * fails the node's writes in the same way, and lets the test choose what is still unread.
 */
@FullTier
@Timeout(120)
class FailedWriteTest {

  private static final String TOPIC = "com.example.topic";

  @TempDir private Path folder;
  private TestNode node;
  private TestClient subscriber;
  private TestClient publisher;

  @AfterEach
  void stop() {
    if (node != null) {
      publisher.close();
      subscriber.close();
      node.close();
    }
  }

  @Test
  void unreadInputIsStillHandled() throws IOException {
    failAWrite(Duration.ofMinutes(5));

    publish(2);
    publish(3);
    publisher.close();

    expectEvent(2);
    expectEvent(3);
    await().until(() -> node.transport.connections() == 1);
    assertThat(node.count(TransportCounter.IO_ERRORS)).isOne();
  }

  @Test
  void theConnectionClosesEvenIfItsInputNeverEnds() throws IOException {
    failAWrite(Duration.ofMillis(1));

    // A longer wait would let the keep-alive close the connection.
    await().atMost(Duration.ofSeconds(20)).until(() -> node.transport.connections() == 1);
  }

  private void failAWrite(Duration closeTimeout) throws IOException {
    assumeThat(Epoll.isAvailable()).isTrue();
    TransportSettings settings = TransportSettings.DEFAULT.withCloseTimeout(closeTimeout);
    node = TestNode.start(Limits.DEFAULT, settings, Services.NONE, 1);
    SocketAddress address = node.open(Listener.rawUnix("raw", folder.resolve("s")));
    subscriber = TestClient.raw(address, SerializerFormat.JSON).join();
    subscriber.subscribe(TOPIC);
    SocketChannel socket = SocketChannel.open(address);
    publisher = TestClient.over(socket, false, SerializerFormat.JSON).shakeHands(15).join();

    socket.shutdownInput();
    publish(1); // The loop writes the acknowledgement together with the event.
    expectEvent(1);
  }

  private void publish(long number) throws IOException {
    PublishOptions acknowledged = PublishOptions.DEFAULT.withAcknowledge(true);
    publisher.send(new Publish(number, acknowledged, Uri.of(TOPIC), Payload.of(number)));
  }

  private void expectEvent(long number) throws IOException {
    assertThat(subscriber.args(subscriber.receive(Event.class))).containsExactly(number);
  }
}
