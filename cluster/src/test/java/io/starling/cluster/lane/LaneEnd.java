package io.starling.cluster.lane;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.cluster.link.FakeCore;
import io.starling.cluster.link.Hellos;
import io.starling.cluster.port.Counts;
import io.starling.router.Router;
import io.starling.router.port.Limits;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.transport.link.LinkSettings;
import io.starling.transport.link.NettyLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** One end of a data connection, whose network and clock a test controls. */
final class LaneEnd implements Lane.Owner, AutoCloseable {

  /** A channel that accepts only as many bytes as the test allows. */
  static final class Wire extends EmbeddedChannel {
    private long window = Long.MAX_VALUE;

    Wire() {
      pipeline()
          .addLast(
              new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(
                    ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
                  allow(window - ((ByteBuf) bytes).readableBytes());
                  var _ = context.write(bytes, promise);
                }
              });
    }

    void allow(long bytes) {
      window = bytes;
      if (isOpen()) {
        unsafe().outboundBuffer().setUserDefinedWritability(1, window > 0);
      }
    }

    /** Passes up to so many buffers to the other end, while that reads. Returns their bytes. */
    long carryTo(Wire other, int buffers) {
      long bytes = 0;
      runPendingTasks();
      for (int i = 0;
          i < buffers && other.config().isAutoRead() && !outboundMessages().isEmpty();
          i++) {
        ByteBuf sent = readOutbound();
        bytes += sent.readableBytes();
        other.pipeline().fireChannelRead(sent);
      }
      other.pipeline().fireChannelReadComplete();
      return bytes;
    }
  }

  final FakeCore core = new FakeCore();
  final Counts counts = new Counts(1, null);
  final List<Wire> wires = new ArrayList<>(List.of(new Wire()));
  final Lane lane;
  long nanos;
  boolean hasEnded;
  boolean isPaused;
  boolean isChannelNeeded;
  int moves;
  private final EmbeddedChannel home = new EmbeddedChannel();

  LaneEnd(LaneLimits limits, boolean isCompressed) {
    home.freezeTime();
    NettyLoop loop = loopOf(home, () -> nanos);
    lane =
        new Lane(
            new LaneContext(loop, 0, core, Hellos.node("b"), counts, limits, isCompressed),
            wire(),
            this);
    wire().pipeline().addLast(lane);
    lane.begin();
  }

  static NettyLoop loopOf(EmbeddedChannel channel, LongSupplier clock) {
    Ports ports = Ports.open(RealmDirectory.of(List.of()));
    Router router = new Router(Limits.DEFAULT, ports, Router.Randomness.ofSeed(1), 1, 0);
    LinkSettings settings =
        new LinkSettings(ByteBufAllocator.DEFAULT, Limits.DEFAULT.outboundSoft());
    return new NettyLoop(channel.eventLoop(), router.loop(0), settings, clock);
  }

  Wire wire() {
    return wires.getLast();
  }

  /** Adds a channel that is not read yet. */
  Wire addWire() {
    wires.add(new Wire());
    wire().config().setAutoRead(false);
    wire().pipeline().addLast(lane);
    return wire();
  }

  void send(NodeMessage message) {
    lane.output().append(message);
    lane.flush();
  }

  /** Runs the loop's tasks, including those that are due within some time. */
  void pass(Duration time) {
    nanos += time.toNanos();
    home.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS);
    wires.forEach(Wire::runPendingTasks);
    home.runScheduledPendingTasks();
    home.runPendingTasks();
  }

  @Override
  public void begun(Lane begun) {}

  @Override
  public void ended(Lane ended) {
    hasEnded = true;
  }

  @Override
  public void drained(Lane drained) {}

  @Override
  public void moved(Lane moved) {
    moves++;
  }

  @Override
  public void paused(Lane paused) {
    isPaused = true;
  }

  @Override
  public void resumed(Lane resumed) {
    isPaused = false;
  }

  @Override
  public void needed() {
    isChannelNeeded = true;
  }

  @Override
  public void close() {
    lane.abort();
    pass(Duration.ZERO);
    wires.forEach(Wire::finishAndReleaseAll);
    home.finishAndReleaseAll();
  }
}
