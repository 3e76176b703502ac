package io.starling.client.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections with Netty, all on one event loop. DNS lookups can block, so they run on a
 * separate thread. An address that accepted the last connection but never finished the handshake is
 * tried last, because its process may be frozen.
 */
public final class NettyConnector implements Connector {

  private final ConnectorSettings settings;
  private final EventLoop loop;
  private final Supplier<@Nullable SslContext> currentTls;

  /** The last connection that an address has accepted; confined to the loop. */
  private @Nullable Accepted latest;

  /** The TLS context for the current attempt to connect; null without TLS. */
  private volatile @Nullable SslContext tls;

  private record Accepted(SocketAddress address, Channel channel) {}

  /**
   * Creates a connector whose TLS context can change.
   *
   * @param currentTls is asked before each connection, on a thread that may block
   */
  public NettyConnector(
      ConnectorSettings settings, EventLoop loop, Supplier<@Nullable SslContext> currentTls) {
    this.currentTls = currentTls;
    this.settings = settings;
    this.loop = loop;
  }

  @Override
  public void connect(TransportListener listener) {
    Endpoint endpoint = settings.endpoint();
    if (endpoint.isUnix()) {
      SocketAddress address = Platform.unixAddress(loop, endpoint.socketPath());
      connect(List.of(address), listener);
    } else {
      Thread.ofVirtual().name("starling-client-resolver").start(() -> resolve(listener));
    }
  }

  @Override
  public IOException unanswered(Duration limit) {
    return NotConnectedException.unanswered(settings.endpoint(), limit);
  }

  private void resolve(TransportListener listener) {
    tls = settings.endpoint().isTls() ? currentTls.get() : null;
    try {
      List<InetSocketAddress> addresses =
          Arrays.stream(InetAddress.getAllByName(settings.nextHost()))
              .map(address -> new InetSocketAddress(address, settings.nextPort()))
              .toList();
      loop.execute(() -> connect(silentLast(AddressRace.inTurns(addresses)), listener));
    } catch (UnknownHostException e) {
      loop.execute(() -> listener.closed(NotConnectedException.refused(settings, e)));
    }
  }

  private List<InetSocketAddress> silentLast(List<InetSocketAddress> addresses) {
    Accepted last = latest;
    if (last == null || WampChannel.wasOpened(last.channel)) {
      return addresses;
    }
    return addresses.stream()
        .sorted(Comparator.comparing(address -> address.equals(last.address)))
        .toList();
  }

  private void connect(List<? extends SocketAddress> addresses, TransportListener listener) {
    new AddressRace(
            loop,
            addresses,
            address -> connect(address, listener),
            failure -> listener.closed(NotConnectedException.refused(settings, failure)))
        .tryNext();
  }

  private ChannelFuture connect(SocketAddress address, TransportListener listener) {
    Endpoint router = settings.endpoint();
    ChannelFuture connected =
        bootstrap(address, listener)
            .connect(
                settings.proxy() == null
                    ? address
                    : InetSocketAddress.createUnresolved(router.host(), router.port()));
    return connected.addListener(
        done -> {
          if (done.isSuccess()) {
            latest = new Accepted(address, connected.channel());
          }
        });
  }

  private Bootstrap bootstrap(SocketAddress address, TransportListener listener) {
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(
                settings.endpoint().isUnix()
                    ? Platform.unixChannel(loop)
                    : Platform.tcpChannel(loop))
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                Math.toIntExact(settings.connectTimeout().toMillis()))
            .option(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(
                    settings.outboundBytesMax() / 2, settings.outboundBytesMax()))
            .disableResolver() // A proxy resolves the name of the router.
            .handler(new Pipeline(address, listener));
    return settings.endpoint().isUnix()
        ? bootstrap
        : bootstrap.option(ChannelOption.TCP_NODELAY, true);
  }

  private static ProxyHandler tunnel(SocketAddress proxy, @Nullable String login) {
    if (login == null) {
      return new HttpProxyHandler(proxy);
    }
    String[] parts = login.split(":", 2);
    return new HttpProxyHandler(proxy, parts[0], parts.length > 1 ? parts[1] : "");
  }

  /** Fires a fixed event each time that nothing has been read for a period. */
  private static final class Silence extends IdleStateHandler {

    private final IdleStateEvent event;

    Silence(Duration length, IdleStateEvent event) {
      super(length.toMillis(), 0, 0, TimeUnit.MILLISECONDS);
      this.event = event;
    }

    @Override
    protected IdleStateEvent newIdleStateEvent(IdleState state, boolean first) {
      return event;
    }
  }

  private final class Pipeline extends ChannelInitializer<Channel> {

    private final SocketAddress address;
    private final TransportListener listener;

    Pipeline(SocketAddress address, TransportListener listener) {
      this.address = address;
      this.listener = listener;
    }

    @Override
    protected void initChannel(Channel channel) {
      if (settings.proxy() == null) {
        addProtocols(channel);
        return;
      }
      ProxyHandler tunnel = tunnel(address, settings.proxy().login());
      tunnel.setConnectTimeoutMillis(settings.connectTimeout().toMillis());
      ChannelHandler untilOpen =
          new ChannelInboundHandlerAdapter() {
            // Until the proxy accepts, a failure concerns only the AddressRace.
            @Override
            public void channelActive(ChannelHandlerContext context) {
              Future<Channel> ignored =
                  tunnel
                      .connectFuture()
                      .addListener(
                          done -> {
                            if (done.isSuccess()) {
                              channel.pipeline().remove(this);
                              addProtocols(channel);
                              channel.pipeline().context(tunnel).fireChannelActive();
                            } else {
                              listener.closed(
                                  NotConnectedException.byProxy(settings.endpoint(), done.cause()));
                            }
                          });
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
              // The tunnel's future reports it. Netty would log it with a stack trace.
            }
          };
      channel.pipeline().addLast(tunnel, untilOpen);
    }

    private void addProtocols(Channel channel) {
      ChannelPipeline pipeline = channel.pipeline();
      Endpoint endpoint = settings.endpoint();
      if (endpoint.isTls()) {
        pipeline.addLast(
            Objects.requireNonNull(tls)
                .newHandler(channel.alloc(), endpoint.host(), endpoint.port()));
      }
      if (settings.pingInterval().isPositive() && settings.relayBytesMax().isEmpty()) {
        Duration dead = settings.pingInterval().plus(settings.pingTimeout());
        pipeline.addLast(
            new Silence(settings.pingInterval(), IdleStateEvent.FIRST_READER_IDLE_STATE_EVENT));
        pipeline.addLast(new Silence(dead, IdleStateEvent.READER_IDLE_STATE_EVENT));
      }
      switch (endpoint.framing()) {
        case WEBSOCKET -> WebSocketChannel.addTo(pipeline, settings, listener);
        case RAW -> RawSocketChannel.addTo(pipeline, settings, listener);
      }
    }
  }
}
