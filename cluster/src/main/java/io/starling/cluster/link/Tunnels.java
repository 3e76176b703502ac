package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import io.starling.cluster.link.Greeting.Ready;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Counts;
import io.starling.cluster.wire.WireViolation;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays links between nodes that cannot reach each other. It connects to one node on behalf of the
 * other, and forwards encrypted bytes.
 *
 * <p>Threads: confined to the cluster's event loop, except for {@link #count}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
final class Tunnels {

  private static final Logger LOG = LoggerFactory.getLogger(Tunnels.class);

  /** A link has up to nine connections, and more while they are replaced. */
  private static final int CONNECTIONS_MAX = 2 * 9;

  /** The bytes buffered in each direction before reading pauses. */
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(64 << 10, 256 << 10);

  private static final byte[] READY = GreetingCodec.write(new Ready());

  /** The dialer and the acceptor of a relayed link. */
  record Ends(UUID from, UUID to) {}

  private final Sockets sockets;
  private final Counts counts;
  private final int linksMax;

  /** How many connections each link has. */
  private final Map<Ends, Integer> connections = new HashMap<>();

  private volatile int count;

  /** Whether reaching the limit has been logged. */
  private boolean isFull;

  /**
   * Starts without tunnels.
   *
   * @param linksMax the maximum number of relayed links
   */
  Tunnels(Sockets sockets, Counts counts, int linksMax) {
    this.sockets = sockets;
    this.counts = counts;
    this.linksMax = linksMax;
  }

  /** Returns the number of relayed links. */
  int count() {
    return count;
  }

  /**
   * Opens a tunnel, or closes the connection if a limit is reached.
   *
   * @param near the connection from the requesting node
   * @param address the destination's address
   */
  void open(Ends ends, FrameChannel near, InetSocketAddress address) {
    int present = connections.getOrDefault(ends, 0);
    if (present >= CONNECTIONS_MAX) {
      near.close();
      return;
    }
    if (present == 0 && connections.size() >= linksMax) {
      counts.add(ClusterCounter.TUNNELS_REFUSED, 1);
      if (!isFull) {
        isFull = true;
        LOG.atWarn()
            .addKeyValue("limit", linksMax)
            .log(
                "this node cannot relay more links between other nodes: the limit"
                    + " cluster.link.tunnels is reached");
      }
      near.close();
      return;
    }
    connections.merge(ends, 1, Integer::sum);
    count = connections.size();
    Channel far = sockets.plain();
    far.closeFuture().addListener(_ -> closed(ends));
    far.config().setWriteBufferWaterMark(WATER_MARK);
    near.channel().config().setWriteBufferWaterMark(WATER_MARK);
    near.setOwner(new Waiting(far));
    sockets.connect(far, address, failure -> connected(near, far, failure));
  }

  private static void connected(FrameChannel near, Channel far, @Nullable Throwable failure) {
    if (failure != null || !near.channel().isActive()) {
      near.close();
      far.close();
      return;
    }
    near.send(READY);
    near.giveTo(new TunnelEnd(far));
    far.pipeline().addLast(new TunnelEnd(near.channel()));
  }

  private void closed(Ends ends) {
    connections.computeIfPresent(ends, (_, number) -> number == 1 ? null : number - 1);
    count = connections.size();
    isFull = false;
  }

  /** Owns the requesting connection, which must send nothing until the tunnel is open. */
  private record Waiting(Channel far) implements FrameChannel.Owner {

    @Override
    public void opened() {}

    @Override
    public void frame(ByteBuf in, int index, int length) {
      throw new WireViolation("expected no frame before the tunnel is open, found one");
    }

    @Override
    public void closed(@Nullable Throwable cause) {
      far.close();
    }
  }
}
