package io.starling.client.transport;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.starling.wamp.message.SerializerFormat;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class NettyConnectorTest {

  /** A second report would end the attempt while other addresses of the proxy are being tried. */
  @Test
  void aProxyAddressThatRefusesIsReportedOnlyByTheRace() throws Exception {
    RecordingListener listener = new RecordingListener();
    EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress("127.0.0.1", 0));
      EventLoop loop = group.next();

      new NettyConnector(through(notListening.getLocalPort()), loop, () -> null).connect(listener);
      listener.closed.get(30, SECONDS);
    } finally {
      group.shutdownGracefully(0, 30, SECONDS).sync(); // Runs the channel's remaining tasks.
    }

    assertThat(listener.heard).containsExactly("closed");
    assertThat(listener.cause).hasMessageContaining("nothing is listening");
  }

  private static ConnectorSettings through(int proxyPort) {
    return new ConnectorSettings(
        Endpoint.of(URI.create("ws://router.invalid/ws")),
        null,
        new ConnectorSettings.Proxy("127.0.0.1", proxyPort, null),
        List.of(SerializerFormat.JSON),
        1024,
        1024,
        Duration.ofSeconds(30),
        Duration.ZERO,
        Duration.ZERO,
        false,
        OptionalInt.empty());
  }
}
