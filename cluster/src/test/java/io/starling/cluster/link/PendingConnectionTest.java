package io.starling.cluster.link;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.cluster.link.Handshake.Side;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class PendingConnectionTest {

  private static final InetSocketAddress PEER =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

  private final EmbeddedChannel channel = new EmbeddedChannel();

  @Test
  void aConnectionThatOpensLateGetsTheFullTimeForTls() {
    channel.freezeTime();
    PendingConnection dial =
        new PendingConnection(homeWithTimeout(5), Side.DIALER, PEER, NodePath.straightTo(PEER));
    dial.begin(new FrameChannel(channel, new ChannelInboundHandlerAdapter(), dial));
    passSeconds(4);

    channel.pipeline().fireChannelActive();

    passSeconds(4);
    assertThat(channel.isOpen()).isTrue();
    passSeconds(1);
    assertThat(channel.isOpen()).isFalse();
  }

  private void passSeconds(int seconds) {
    channel.advanceTimeBy(seconds, SECONDS);
    channel.runPendingTasks();
  }

  private static PendingConnection.Home homeWithTimeout(int seconds) {
    return (PendingConnection.Home)
        Proxy.newProxyInstance(
            PendingConnection.class.getClassLoader(),
            new Class<?>[] {PendingConnection.Home.class},
            (_, method, _) ->
                method.getName().equals("timeoutNanos") ? SECONDS.toNanos(seconds) : null);
  }
}
