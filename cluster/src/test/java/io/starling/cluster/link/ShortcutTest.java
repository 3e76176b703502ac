package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.cluster.lane.Lane;
import io.starling.cluster.lane.LaneLimits;
import io.starling.cluster.link.FrameChannel.Owner;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.port.Core;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.relay.Relay;
import io.starling.cluster.routes.OwnRoutes;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.FrameSplitter;
import io.starling.cluster.wire.Octets;
import io.starling.transport.link.NettyLoop;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A link that is carried, whose end tries the direct way to a node that says nothing. */
class ShortcutTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final NodePath STRAIGHT =
      NodePath.straightTo(InetSocketAddress.createUnresolved("b.example.com", 18086));

  private final EmbeddedChannel carried = new EmbeddedChannel();
  private final EmbeddedChannel direct = new EmbeddedChannel();

  /** What dialling fails with at once; null when there is a connection. */
  private @Nullable Exception failure;

  private boolean hasNoSecret;

  /** Who owns the connection that was dialled last. */
  private Owner trial = new Nobody();

  private final Shortcut shortcut = shortcut();

  private Shortcut shortcut() {
    LinkTerms terms =
        new LinkTerms(
            Hellos.of("b", 2),
            Side.DIALER,
            1,
            Octets.NONE,
            2,
            new Endpoint("b.example.com", 18086),
            STRAIGHT,
            "c");
    FrameChannel control = connection(carried, new Nobody());
    return new Shortcut(
        new Home(), terms, new ControlLine(control, new Nobody(), () -> {}), new Lane[2]);
  }

  private static FrameChannel connection(EmbeddedChannel channel, Owner owner) {
    return new FrameChannel(channel, new ChannelInboundHandlerAdapter(), owner);
  }

  @AfterEach
  void close() {
    carried.finishAndReleaseAll();
    direct.finishAndReleaseAll();
  }

  @Test
  void aWayThatFailsAtOnceIsTriedAgain() {
    failure = new ConnectException("network is unreachable");

    shortcut.dial(STRAIGHT, System.nanoTime());
    carried.runPendingTasks();

    assertThat(shortcut.isDue(System.nanoTime() + MINUTE)).isTrue();
  }

  @Test
  void aWayThatLeadsToNoAnswerIsTriedAgain() {
    direct.freezeTime();
    shortcut.dial(STRAIGHT, System.nanoTime());
    assertThat(shortcut.isDue(System.nanoTime() + MINUTE)).isFalse();

    direct.advanceTimeBy(Limits.DEFAULT.handshakeTimeout().toMillis(), TimeUnit.MILLISECONDS);
    direct.runScheduledPendingTasks();
    carried.runPendingTasks();

    assertThat(direct.isOpen()).isFalse();
    assertThat(shortcut.isDue(System.nanoTime() + MINUTE)).isTrue();
  }

  @Test
  void withoutASecretTheOtherEndMayShowARenewedCertificate() {
    hasNoSecret = true;

    shortcut.dial(STRAIGHT, System.nanoTime());
    trial.opened();

    ByteBuf greeting = direct.readOutbound();
    assertThat(GreetingCodec.read(ByteBufUtil.getBytes(greeting.skipBytes(FrameSplitter.HEAD))))
        .isInstanceOf(LaneOpened.class);
    greeting.release();
  }

  private static final class Nobody implements Owner {
    @Override
    public void opened() {}

    @Override
    public void frame(ByteBuf in, int index, int length) {}

    @Override
    public void closed(@Nullable Throwable cause) {}
  }

  private final class Home implements NodeLink.Home {
    @Override
    public FrameChannel dial(NodePath nodePath, Owner owner) {
      trial = owner;
      FrameChannel connection = connection(direct, owner);
      if (failure != null) {
        connection.fail(failure);
      }
      return connection;
    }

    @Override
    public EventLoop eventLoop() {
      return carried.eventLoop();
    }

    @Override
    public LaneLimits laneLimits() {
      return LaneLimits.of(1 << 20, 1 << 30);
    }

    @Override
    public Limits limits() {
      return Limits.DEFAULT;
    }

    @Override
    public HandshakeTimeout handshakeTimeout() {
      return new HandshakeTimeout(limits().handshakeTimeout());
    }

    @Override
    public boolean hasNoSecret() {
      return hasNoSecret;
    }

    @Override
    public boolean isRenewal(Certificate first, Certificate later) {
      return false;
    }

    @Override
    public void locate(NodeLink link, Consumer<InetSocketAddress> then) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean findDetour(NodeLink link, int turn, Consumer<NodePath> then) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Relay<Octets> relay() {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<NettyLoop> loops() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Core core() {
      throw new UnsupportedOperationException();
    }

    @Override
    public OwnRoutes routes() {
      throw new UnsupportedOperationException();
    }

    @Override
    public long sessions() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void up(NodeLink link) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void told(NodeLink link, ControlMessage message) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void drained(NodeLink link) {}

    @Override
    public void ended(NodeLink link, String reason) {
      throw new UnsupportedOperationException();
    }
  }
}
