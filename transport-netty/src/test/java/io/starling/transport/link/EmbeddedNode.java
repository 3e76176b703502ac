package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.router.Router;
import io.starling.router.port.ChannelBindings;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.settings.ByteSize;
import io.starling.transport.limits.MessageLimits;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.limits.SendLimits;
import io.starling.transport.limits.SilenceLimits;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** A router's loop on an embedded channel, with an allocator that tells what was not released. */
final class EmbeddedNode implements AutoCloseable {

  static final int MESSAGE_SIZE = 1 << 17;

  private static final List<RealmSettings> REALMS =
      List.of(RealmSettings.lenient(Uri.of("realm1")), RealmSettings.lenient(Uri.of("realm2")));

  final EmbeddedChannel channel = new EmbeddedChannel();
  final NettyLoop loop;
  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);

  /** How far the clock for reads is ahead. */
  Duration skipped = Duration.ZERO;

  /** How far each message advances that clock. Real time does not, so that turns are repeatable. */
  Duration perMessage = Duration.ZERO;

  private final long start = System.nanoTime();

  EmbeddedNode() {
    this(Limits.DEFAULT.outboundSoft());
  }

  EmbeddedNode(long outboundSoft) {
    this(outboundSoft, ReceiveLimits.DEFAULT, MESSAGE_SIZE);
  }

  EmbeddedNode(ReceiveLimits receiving) {
    this(Limits.DEFAULT.outboundSoft(), receiving, MESSAGE_SIZE);
  }

  EmbeddedNode(long outboundSoft, ReceiveLimits receiving, int messageSize) {
    Router router =
        new Router(
            Limits.DEFAULT,
            Ports.open(RealmDirectory.of(REALMS)),
            Router.Randomness.ofSeed(1),
            1,
            System.nanoTime());
    // Before 1970, ids of registrations follow from their order alone, and WELCOME tells the time
    // as 0: runs can be compared.
    router.setWallClock(Duration.ofDays(-1).toMillis(), System.nanoTime());
    loop =
        new NettyLoop(
            channel.eventLoop(),
            router.loop(0),
            new LinkSettings(
                allocator,
                new MessageLimits(new ByteSize(messageSize), 64),
                SilenceLimits.DEFAULT,
                LinkSettings.CLOSE_TIMEOUT,
                outboundSoft,
                new ReceiveBudget(receiving),
                new SendBudget(SendLimits.DEFAULT)),
            this::now);
    channel.config().setAllocator(allocator);
  }

  private long now() {
    long messages = loop.counters().get(TransportCounter.FRAMES_IN);
    return start + skipped.toNanos() + messages * perMessage.toNanos();
  }

  static ListenerContext entrance(boolean tooMany, SerializerFormat... formats) {
    Set<SerializerFormat> all =
        formats.length == 0 ? EnumSet.allOf(SerializerFormat.class) : Set.of(formats);
    ConnectionInfo connectionInfo =
        new ConnectionInfo("test", Set.of(), all, null, false, null, ChannelBindings.NONE, tooMany);
    return new ListenerContext() {
      @Override
      public ConnectionInfo arrival(Channel channel) {
        return connectionInfo;
      }

      @Override
      public ConnectionInfo arrival(Channel channel, Hops hops) {
        return connectionInfo;
      }

      @Override
      public boolean enter(Channel stream, ConnectionInfo connectionInfo, NettyLoop loop) {
        return true;
      }

      @Override
      public boolean isSuspended() {
        return false;
      }

      @Override
      public boolean isTooMany(Channel channel) {
        return tooMany;
      }
    };
  }

  /** Has the client send octets, as one read. */
  void read(byte[] octets) {
    if (channel.isOpen()) {
      channel.writeInbound(Unpooled.directBuffer(Math.max(1, octets.length)).writeBytes(octets));
    }
  }

  /** Takes what was written to the client. */
  byte[] written() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      byte[] octets = new byte[out.readableBytes()];
      out.readBytes(octets);
      all.writeBytes(octets);
      out.release();
    }
    return all.toByteArray();
  }

  /** The octets of buffers that are still in use. */
  long inUse() {
    return allocator.metric().usedDirectMemory();
  }

  @Override
  public void close() {
    channel.finishAndReleaseAll();
    if (inUse() != 0) {
      throw new AssertionError(inUse() + " octets were not released");
    }
  }
}
