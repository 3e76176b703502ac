package io.starling.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import io.starling.router.loop.LogLimiter;
import io.starling.router.port.ChannelBindings;
import io.starling.transport.ConnectionGate.Admission;
import io.starling.transport.http.Http2Connection;
import io.starling.transport.http.HttpPipeline;
import io.starling.transport.http.HttpService;
import io.starling.transport.link.AddressLimit;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.ConnectionMemory;
import io.starling.transport.link.Disconnects;
import io.starling.transport.link.Hops;
import io.starling.transport.link.ListenerContext;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.RawSocketLink;
import io.starling.transport.link.StreamLink;
import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.tls.TlsContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up each connection of a listener: determines the client's address, applies the per-address
 * limit, and builds the pipeline (PROXY header, TLS, then raw socket or HTTP).
 *
 * <p>Threads: safe for all loops.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
final class ConnectionInitializer implements ListenerContext {

  private static final Logger log = LoggerFactory.getLogger(ConnectionInitializer.class);

  /** How long a client over the per-address limit has to send a request and read the refusal. */
  private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(2);

  private static final AttributeKey<Boolean> TOO_MANY =
      AttributeKey.valueOf(ConnectionInitializer.class, "tooMany");

  /** The client's address from the PROXY header. */
  private static final AttributeKey<InetAddress> CLIENT =
      AttributeKey.valueOf(ConnectionInitializer.class, "client");

  /** Set on a proxy's connection, whose client address can change with each request. */
  private static final AttributeKey<ConnectionRelease> FORWARDED =
      AttributeKey.valueOf(ConnectionInitializer.class, "forwarded");

  /** The state that all listeners of a transport share. */
  record Surroundings(
      ByteBufAllocator allocator,
      @Nullable RecvByteBufAllocator receive,
      WriteBufferWaterMark waterMark,
      Duration handshakeTimeout,
      HandshakeThreads handshakes,
      UnfinishedHandshakes unfinished,
      ConnectionGate gate,
      ConnectionMemory memory,
      AddressLimit httpTransports) {}

  private final AtomicBoolean hasSeenUntrustedProxy = new AtomicBoolean();
  private final Listener listener;
  private final ListenerPurpose purpose;
  private final @Nullable TlsContext tls;
  private final Surroundings surroundings;
  private final HttpService http;
  private final LogLimiter contradictionWarning = LogLimiter.perMinute(1);
  private volatile boolean isSuspended;

  ConnectionInitializer(
      Listener listener,
      ListenerPurpose purpose,
      @Nullable TlsContext tls,
      Surroundings surroundings) {
    this.listener = listener;
    this.purpose = purpose;
    this.tls = tls;
    this.surroundings = surroundings;
    this.http = new HttpService(listener.http(), listener.routes(), surroundings.httpTransports);
  }

  Listener listener() {
    return listener;
  }

  ListenerPurpose purpose() {
    return purpose;
  }

  HttpService http() {
    return http;
  }

  @Nullable TlsContext tls() {
    return tls;
  }

  /** Returns the threads of this listener's handshakes, or null if it has no TLS. */
  @Nullable HandshakeThreads handshakes() {
    return tls == null ? null : surroundings.handshakes;
  }

  /** Returns whether new clients should wait for earlier handshakes; on the accepting thread. */
  boolean awaitsHandshakes() {
    return tls != null
        && purpose == ListenerPurpose.CLIENTS
        && surroundings.unfinished.mustPause(System.nanoTime());
  }

  /** Sets whether the listener refuses new clients. */
  void suspend(boolean suspended) {
    isSuspended = suspended;
  }

  @Override
  public boolean isSuspended() {
    return isSuspended;
  }

  @Override
  public boolean keepsIdleConnections() {
    return purpose == ListenerPurpose.CLIENTS || !surroundings.gate.usesReserve();
  }

  /** Closes the HTTP transports, which outlive connections. */
  void close() {
    http.close();
  }

  /** Sets the options of a connection that has just been accepted; on the accepting thread. */
  void prepare(Channel channel) {
    if (tls != null) {
      surroundings.unfinished.add(channel);
    }
    channel.config().setOption(ChannelOption.ALLOCATOR, surroundings.allocator);
    channel.config().setOption(ChannelOption.WRITE_BUFFER_WATER_MARK, surroundings.waterMark);
    if (surroundings.receive != null) {
      channel.config().setRecvByteBufAllocator(surroundings.receive);
    }
  }

  /** Builds the pipeline of a connection; on its loop. */
  void admit(Channel channel, NettyLoop loop, ConnectionRelease connectionRelease) {
    surroundings.memory.open(loop, channel, purpose == ListenerPurpose.ADMINISTRATION);
    if (!channel.isOpen()) {
      return;
    }
    InetAddress peer = peer(channel);
    boolean proxy = peer != null && listener.proxies().isTrusted(peer);
    switch (listener.proxies().header()) {
      case OFF -> admitDirect(channel, loop, connectionRelease);
      case OPTIONAL -> {
        if (proxy) {
          Sniffer.await(
              Sniffer.PROXY,
              loop,
              channel,
              surroundings.handshakeTimeout,
              () -> admitProxied(channel, loop, connectionRelease),
              () -> admitDirect(channel, loop, connectionRelease));
        } else {
          admitDirect(channel, loop, connectionRelease);
        }
      }
      case REQUIRED -> {
        if (peer == null || proxy) {
          admitProxied(channel, loop, connectionRelease);
        } else {
          loop.counters().add(TransportCounter.HANDSHAKES_FAILED_PROXY);
          channel.close();
        }
      }
    }
  }

  /** Admits a connection without a PROXY header. An HTTP proxy names the client per request. */
  private void admitDirect(Channel channel, NettyLoop loop, ConnectionRelease connectionRelease) {
    InetAddress peer = peer(channel);
    if (peer != null && isProxy(peer) && listener.kind() == Listener.Kind.HTTP) {
      channel.attr(FORWARDED).set(connectionRelease);
    } else if (peer != null) {
      limitByAddress(peer, channel, connectionRelease);
    }
    speak(channel, loop);
  }

  private void admitProxied(Channel channel, NettyLoop loop, ConnectionRelease connectionRelease) {
    ProxyHeader.await(
        loop,
        channel,
        surroundings.handshakeTimeout,
        client -> {
          if (client != null) {
            channel.attr(CLIENT).set(client);
            limitByAddress(client, channel, connectionRelease);
          }
          speak(channel, loop);
        });
  }

  /** A connection over the limit is closed soon, regardless of its protocol and client. */
  private void limitByAddress(
      InetAddress client, Channel channel, ConnectionRelease connectionRelease) {
    switch (count(client, channel, connectionRelease)) {
      case ADMIT -> {}
      case REFUSE -> {
        Future<?> deadline =
            channel
                .eventLoop()
                .schedule(
                    () -> Disconnects.cut(channel),
                    REFUSAL_TIMEOUT.toNanos(),
                    TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(_ -> deadline.cancel(false));
      }
      case CLOSE -> channel.close();
    }
  }

  private void speak(Channel channel, NettyLoop loop) {
    if (!channel.isOpen()) {
      return;
    }
    TlsContext encryption = tls;
    if (encryption != null) {
      TlsRecords records = new TlsRecords(ConnectionAccount.of(channel));
      channel.pipeline().addLast(records);
      SslHandler handler = encryption.addTo(channel, surroundings.handshakes);
      channel.pipeline().addLast(records.plaintext());
      handler
          .handshakeFuture()
          .addListener(
              done -> {
                if (done.isSuccess()) {
                  surroundings.unfinished.remove(channel);
                  records.established(subject(handler) != null);
                  encryption.watch(channel, handler);
                } else {
                  loop.counters().add(TransportCounter.HANDSHAKES_FAILED_TLS);
                }
              });
    }
    switch (listener.kind()) {
      case RAW -> channel.pipeline().addLast(new RawSocketLink(loop, channel, this));
      case HTTP -> speakHttp(channel, loop);
      case STREAM ->
          StreamLink.install(loop, channel, Objects.requireNonNull(listener.protocol()), this);
    }
  }

  /** Selects the HTTP version by ALPN or, without TLS, from the first bytes. */
  private void speakHttp(Channel channel, NettyLoop loop) {
    Runnable one = () -> HttpPipeline.install(loop, channel, this, http);
    Runnable two = () -> Http2Connection.install(loop, channel, this, http);
    if (listener.http().http2() == null) {
      one.run();
    } else if (tls != null) {
      channel.pipeline().addLast(new Agreement(one, two));
    } else {
      Sniffer.await(Sniffer.HTTP2, loop, channel, listener.http().requestTimeout(), two, one);
    }
  }

  /** Waits for the protocol that ALPN negotiates, and then removes itself. */
  private static final class Agreement extends ApplicationProtocolNegotiationHandler {

    private final Runnable one;
    private final Runnable two;

    Agreement(Runnable one, Runnable two) {
      super(ApplicationProtocolNames.HTTP_1_1);
      this.one = one;
      this.two = two;
    }

    @Override
    protected void configurePipeline(ChannelHandlerContext context, String protocol) {
      (protocol.equals(ApplicationProtocolNames.HTTP_2) ? two : one).run();
    }

    @Override
    protected void handshakeFailure(ChannelHandlerContext context, Throwable cause) {
      // The failure is counted elsewhere, and the channel closes by itself.
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }

  private Admission count(
      InetAddress address, Channel channel, ConnectionRelease connectionRelease) {
    Admission admission = connectionRelease.count(address, purpose);
    if (admission != Admission.ADMIT) {
      channel.attr(TOO_MANY).set(true);
    } else if (channel.hasAttr(TOO_MANY)) {
      channel.attr(TOO_MANY).set(null);
    }
    return admission;
  }

  private static @Nullable InetAddress peer(Channel channel) {
    if (channel.hasAttr(CLIENT)) {
      return channel.attr(CLIENT).get();
    }
    return channel.remoteAddress() instanceof InetSocketAddress address
        ? address.getAddress()
        : null;
  }

  @Override
  public boolean isTooMany(Channel channel) {
    return channel.hasAttr(TOO_MANY) && channel.attr(TOO_MANY).get() != null;
  }

  @Override
  public ConnectionInfo arrival(Channel channel) {
    return arrival(channel, peer(channel));
  }

  @Override
  public @Nullable ConnectionInfo arrival(Channel channelOrStream, Hops hops) {
    Channel channel =
        channelOrStream instanceof Http2StreamChannel ? channelOrStream.parent() : channelOrStream;
    InetAddress peer = peer(channel);
    if (peer != null && hops.isByProxy() && !isProxy(peer)) {
      reportUntrustedProxy(peer);
    }
    Sender one = sender(peer, hops.forwarded());
    Sender other = sender(peer, hops.forwardedFor());
    Sender sender =
        switch (listener.proxies().way()) {
          case FORWARDED -> one;
          case X_FORWARDED_FOR -> other;
          case EITHER -> hops.forwarded().isEmpty() ? other : one;
        };
    if (listener.proxies().way() == ProxySettings.Way.EITHER
        && !hops.forwarded().isEmpty()
        && !hops.forwardedFor().isEmpty()
        && !Objects.equals(one.address, other.address)) {
      contradicted(channel);
      return null;
    }
    if (sender.address != null && channel.hasAttr(FORWARDED)) {
      count(sender.address, channel, channel.attr(FORWARDED).get());
    }
    ConnectionInfo client = arrival(channel, sender.address);
    if (!sender.chain.isEmpty()) {
      client = client.byTrustedProxy(sender.chain, sender.scheme);
    }
    return hops.isByProxy() && !sender.isClient ? client.hiddenByProxy() : client;
  }

  /** Logs only once, because any client can send these headers. */
  private void reportUntrustedProxy(InetAddress peer) {
    if (!hasSeenUntrustedProxy.get() && hasSeenUntrustedProxy.compareAndSet(false, true)) {
      log.atWarn()
          .addKeyValue("listener", listener.name())
          .addKeyValue("peer", peer.getHostAddress())
          .log(
              "forwarding headers from an untrusted peer are ignored; if the peer is your proxy,"
                  + " set the listener's trusted-proxies and forwarded-header. Otherwise its"
                  + " clients share one address for lock-outs and limits, and HTTPS is not"
                  + " detected");
    }
  }

  /** Warns of contradicting headers: a spoofed client address, or a misconfigured proxy. */
  private void contradicted(Channel channel) {
    if (contradictionWarning.admits(System.nanoTime())) {
      log.atWarn()
          .addKeyValue("listener", listener.name())
          .addKeyValue("proxy", channel.remoteAddress())
          .log(
              "requests are refused if their Forwarded and X-Forwarded-For headers name"
                  + " different clients; set the listener's forwarded-header to the header"
                  + " that the proxy writes");
    }
  }

  /**
   * The sender of a request.
   *
   * @param scheme the request's scheme according to a trusted proxy, or empty
   * @param isClient whether trusted proxies vouch for the whole forwarding chain
   * @param chain as in {@link ConnectionInfo}
   */
  private record Sender(
      @Nullable InetAddress address, String scheme, boolean isClient, List<String> chain) {}

  /** Follows a forwarding header backwards, to the first address that is not a trusted proxy. */
  private Sender sender(@Nullable InetAddress peer, Hops.Told told) {
    if (peer == null || !isProxy(peer)) {
      return new Sender(peer, "", false, List.of());
    }
    List<String> chain = new ArrayList<>(List.of(peer.getHostAddress()));
    InetAddress address = peer;
    int believed = 0;
    List<String> clients = told.clients();
    while (believed < clients.size() && isProxy(address)) {
      InetAddress client = parsed(clients.get(clients.size() - 1 - believed));
      if (client == null) {
        break;
      }
      address = client;
      chain.add(client.getHostAddress());
      believed++;
    }
    return new Sender(
        address,
        told.scheme(Math.max(1, believed)),
        believed > 0 && believed == clients.size(),
        chain.reversed());
  }

  private boolean isProxy(InetAddress address) {
    return listener.proxies().isTrusted(address);
  }

  private static @Nullable InetAddress parsed(String address) {
    try {
      return InetAddress.ofLiteral(address);
    } catch (IllegalArgumentException hidden) {
      return null;
    }
  }

  @Override
  public boolean enter(Channel stream, ConnectionInfo connectionInfo, NettyLoop loop) {
    if (!surroundings.gate.enter(purpose)) {
      loop.counters().add(TransportCounter.CONNECTIONS_REFUSED_TOTAL);
      return false;
    }
    ConnectionRelease connectionRelease =
        ConnectionRelease.watch(
            stream, surroundings.gate, loop, TransportCounter.HTTP2_WEBSOCKETS_CLOSED);
    InetAddress address = connectionInfo.inetAddress();
    return address == null || connectionRelease.count(address, purpose) == Admission.ADMIT;
  }

  private ConnectionInfo arrival(Channel channel, @Nullable InetAddress address) {
    SslHandler encryption = tls == null ? null : channel.pipeline().get(SslHandler.class);
    return new ConnectionInfo(
        listener.name(),
        listener.realms(),
        listener.formats(),
        address == null ? null : address.getHostAddress(),
        encryption != null,
        encryption == null ? null : subject(encryption),
        tls == null || encryption == null ? ChannelBindings.NONE : tls.bindingsOf(encryption),
        isTooMany(channel));
  }

  private static @Nullable String subject(SslHandler encryption) {
    SSLEngine engine = encryption.engine();
    if (!engine.getNeedClientAuth() && !engine.getWantClientAuth()) {
      return null; // Avoids the cost of the exception.
    }
    try {
      return engine.getSession().getPeerPrincipal().getName();
    } catch (SSLPeerUnverifiedException none) {
      return null;
    }
  }
}
