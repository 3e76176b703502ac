package io.starling.cluster.link;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.starling.cluster.link.Greeting.TunnelWanted;
import io.starling.cluster.link.LinkTls.Purpose;
import io.starling.cluster.port.ClusterSettings;
import io.starling.transport.IoBackend;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's own event loop, its listeners, and connections to other nodes, with TLS on them.
 *
 * <p>Threads: the methods that accept or create connections run on the event loop. {@code listen}
 * and {@code close} block, and are called from outside. The getters are safe for all.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
final class Sockets implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Sockets.class);

  /** The encrypted bytes that a channel buffers before it becomes unwritable. */
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(256 << 10, 1 << 20);

  private static final int CLOSE_SECONDS = 5;

  private final IoBackend io;
  private final ByteBufAllocator allocator;
  private final HandshakeTimeout handshakeTimeout;
  private final LinkTls tls;
  private final int connectMillis;
  private final EventLoopGroup group;
  private final EventLoop eventLoop;
  private final List<Channel> listening = new ArrayList<>();

  private Sockets(ClusterSettings settings, IoBackend io, ByteBufAllocator allocator)
      throws IOException {
    this.io = io;
    this.allocator = allocator;
    this.handshakeTimeout = new HandshakeTimeout(settings.limits().handshakeTimeout());
    this.tls = new LinkTls(settings.tls(), handshakeTimeout);
    this.connectMillis = (int) settings.limits().handshakeTimeout().toMillis();
    this.group =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("starling-cluster"), io.handlers());
    this.eventLoop = group.next();
  }

  /**
   * Starts the thread and binds the listeners. Connections wait until {@link #accept}.
   *
   * @throws IOException if an address cannot be bound, or the certificates are unusable
   */
  static Sockets listen(ClusterSettings settings, Mesh.Place place) throws IOException {
    Sockets sockets = new Sockets(settings, place.io(), place.loops().getFirst().allocator());
    try {
      for (InetSocketAddress address : place.bind()) {
        sockets.listen(address);
      }
      return sockets;
    } catch (IOException | RuntimeException failed) {
      sockets.close();
      throw failed;
    }
  }

  private void listen(InetSocketAddress address) throws IOException {
    ServerChannel server = io.serverChannel(address);
    server.config().setOption(ChannelOption.SO_REUSEADDR, true);
    server.config().setAutoRead(false);
    listening.add(server);
    try {
      eventLoop.register(server).sync();
      server.bind(address).sync();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while binding " + address);
    } catch (Exception failed) {
      // Netty rethrows checked exceptions without declaring them.
      throw IoBackend.cannotListen(address, failed);
    }
  }

  /** Returns the cluster's own thread. */
  EventLoop eventLoop() {
    return eventLoop;
  }

  /** Returns the bound addresses, with their actual ports. */
  List<InetSocketAddress> addresses() {
    return listening.stream().map(server -> (InetSocketAddress) server.localAddress()).toList();
  }

  HandshakeTimeout handshakeTimeout() {
    return handshakeTimeout;
  }

  LinkTls tls() {
    return tls;
  }

  /**
   * Starts to accept connections.
   *
   * @param guests gets them on the event loop, before they are registered
   */
  void accept(Consumer<Channel> guests) {
    for (Channel server : listening) {
      server.pipeline().addLast(new Acceptor(guests));
      server.config().setAutoRead(true);
    }
  }

  /** Connects to another node, and reports the outcome to the owner. */
  FrameChannel dial(NodePath nodePath, Purpose purpose, FrameChannel.Owner owner) {
    Channel channel = io.socketChannel();
    TunnelWanted tunnel = nodePath.tunnel();
    if (tunnel != null) {
      channel.pipeline().addLast(tls.dialling(Purpose.DATA, allocator), new TunnelEntrance(tunnel));
    }
    FrameChannel connection = open(channel, tls.dialling(purpose, allocator), owner);
    connect(
        channel,
        nodePath.address(),
        failure -> {
          if (failure != null) {
            connection.fail(failure);
          }
        });
    return connection;
  }

  /** Connects a channel. The callback gets the failure, or null for success. */
  void connect(Channel channel, InetSocketAddress address, Consumer<@Nullable Throwable> done) {
    channel.config().setOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis);
    channel.connect(address).addListener(connected -> done.accept(connected.cause()));
  }

  /** Returns a channel without TLS that is not connected yet. */
  Channel plain() {
    Channel channel = io.socketChannel();
    configure(channel);
    eventLoop.register(channel);
    return channel;
  }

  /** Adds TLS and framing to an incoming connection, and registers it. */
  FrameChannel welcome(Channel channel, FrameChannel.Owner owner) {
    return open(channel, tls.accepting(), owner);
  }

  private FrameChannel open(Channel channel, ChannelHandler encryption, FrameChannel.Owner owner) {
    configure(channel);
    FrameChannel connection = new FrameChannel(channel, encryption, owner);
    eventLoop.register(channel);
    return connection;
  }

  private void configure(Channel channel) {
    channel.config().setOption(ChannelOption.ALLOCATOR, allocator);
    channel.config().setOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK);
    channel.config().setOption(ChannelOption.TCP_NODELAY, true);
    channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
  }

  /** Closes the listeners and ends the thread. */
  @Override
  public void close() {
    listening.forEach(server -> server.close().awaitUninterruptibly());
    group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private static final class Acceptor extends ChannelInboundHandlerAdapter {

    private final Consumer<Channel> guests;

    Acceptor(Consumer<Channel> guests) {
      this.guests = guests;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object guest) {
      guests.accept((Channel) guest);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.atWarn()
          .addKeyValue("error", FailureText.of(cause))
          .log("a connection from another node could not be accepted");
    }
  }
}
