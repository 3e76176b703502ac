package io.starling.kit.http;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.starling.transport.IoBackend;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections under an {@link OutboundPolicy}.
 *
 * <p>The allow-list is applied after name resolution, and the connection uses the address that was
 * checked. A proxy is given that address too, so it cannot resolve the name to a forbidden one.
 *
 * <p>Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures reach the promise.
public final class Dialer {

  /** Resolves a name. May block. */
  @FunctionalInterface
  interface Resolver {

    /** Returns the addresses in the order in which to try them. */
    InetAddress[] addresses(String host) throws UnknownHostException;
  }

  /** An address to connect to, and the host to request from it if it is a proxy. */
  private record Route(InetSocketAddress address, @Nullable HttpProxy proxy, String target) {}

  private static final AttributeKey<BooleanSupplier> IS_OUTDATED =
      AttributeKey.valueOf(Dialer.class, "isOutdated");

  private static final String UNTIL_READY = "untilReady";

  private final OutboundPolicy policy;
  private final Resolver resolver;
  private @Nullable SslContext tls;
  private TlsMaterial tlsMaterial = TlsMaterial.DEFAULT;

  /** Creates a dialer for a protocol other than HTTP. */
  public Dialer(OutboundPolicy policy) {
    this(policy, InetAddress::getAllByName);
  }

  Dialer(OutboundPolicy policy, Resolver resolver) {
    this.policy = policy;
    this.resolver = resolver;
  }

  /**
   * Opens a connection, including its tunnel and TLS handshake. Cancelling the result closes it.
   *
   * @param timeout applies to each address of the service in turn
   */
  public Future<Channel> dial(EventLoop loop, Upstream upstream, Duration timeout) {
    Promise<Channel> dialed = loop.newPromise();
    long version = policy.version();
    BooleanSupplier isOutdated = () -> policy.version() != version;
    Thread.startVirtualThread(
        () -> {
          try {
            Dial dial =
                new Dial(
                    loop, upstream, upstream.isTls() ? tls() : null, timeout, isOutdated, dialed);
            List<Route> routes = routes(upstream);
            loop.execute(() -> dial.tryEach(routes));
          } catch (IOException | RuntimeException failure) {
            dialed.tryFailure(failure);
          }
        });
    return dialed;
  }

  /** Returns whether the policy has changed since a connection was opened under it. */
  static boolean isOutdated(Channel channel) {
    BooleanSupplier isOutdated = channel.attr(IS_OUTDATED).get();
    return isOutdated != null && isOutdated.getAsBoolean();
  }

  private synchronized SslContext tls() throws IOException {
    TlsMaterial material = policy.tls();
    if (tls == null || !material.equals(tlsMaterial)) {
      tls = material.builder().endpointIdentificationAlgorithm("HTTPS").build();
      tlsMaterial = material;
    }
    return tls;
  }

  private List<Route> routes(Upstream upstream) throws UnknownHostException {
    policy.requireOpen(UnknownHostException::new);
    OutboundPolicy.Reach reach = policy.reach();
    HttpProxy proxy = reach.proxyFor(upstream);
    if (proxy == null) {
      return allowedAddresses(upstream, reach).stream()
          .map(address -> new Route(new InetSocketAddress(address, upstream.port()), null, ""))
          .toList();
    }
    Upstream via = proxy.address();
    List<String> targets =
        reach.allows(upstream)
            ? List.of(upstream.host())
            : allowedAddresses(upstream, reach).stream().map(InetAddress::getHostAddress).toList();
    return Arrays.stream(resolver.addresses(via.host()))
        .map(address -> new InetSocketAddress(address, via.port()))
        .flatMap(address -> targets.stream().map(target -> new Route(address, proxy, target)))
        .toList();
  }

  private List<InetAddress> allowedAddresses(Upstream upstream, OutboundPolicy.Reach reach)
      throws UnknownHostException {
    List<InetAddress> allowed =
        Arrays.stream(resolver.addresses(upstream.host()))
            .filter(address -> reach.allows(upstream) || reach.addresses().test(address))
            .toList();
    if (allowed.isEmpty()) {
      throw new PrivateAddress(upstream.host());
    }
    return allowed;
  }

  /** A host has no address that the node may connect to. */
  static final class PrivateAddress extends UnknownHostException {
    private static final long serialVersionUID = 1;

    private PrivateAddress(String host) {
      super(host + " has a private address that is not in outbound.allow");
    }
  }

  /** One attempt to reach a service. Confined to its loop. */
  private record Dial(
      EventLoop loop,
      Upstream upstream,
      @Nullable SslContext tls,
      Duration timeout,
      BooleanSupplier isOutdated,
      Promise<Channel> dialed) {

    void tryEach(List<Route> routes) {
      if (dialed.isDone()) {
        return;
      }
      Promise<Channel> ready = loop.newPromise();
      Channel channel = connect(routes.getFirst(), ready);
      Future<?> timer =
          loop.schedule(
              () ->
                  ready.tryFailure(
                      new ConnectTimeoutException(
                          "no connection after " + timeout.toMillis() + " ms")),
              timeout.isZero() ? Long.MAX_VALUE : timeout.toMillis(),
              TimeUnit.MILLISECONDS);
      dialed.addListener(_ -> ready.cancel(false));
      ready.addListener(
          _ -> {
            timer.cancel(false);
            if (ready.isSuccess() && dialed.trySuccess(channel)) {
              return;
            }
            channel.close();
            if (routes.size() > 1) {
              tryEach(routes.subList(1, routes.size()));
            } else if (!ready.isSuccess()) {
              dialed.tryFailure(ready.cause());
            }
          });
    }

    private Channel connect(Route route, Promise<Channel> ready) {
      ProxyHandler tunnel = route.proxy == null ? null : route.proxy.tunnel(route.address);
      ChannelFuture connecting =
          new Bootstrap()
              .group(loop)
              .attr(IS_OUTDATED, isOutdated)
              .channelFactory(IoBackend.of(loop)::socketChannel)
              .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
              .option(ChannelOption.SO_KEEPALIVE, true) // An event stream may be silent for hours.
              .disableResolver()
              .handler(tunnel == null ? new ChannelInboundHandlerAdapter() : tunnel)
              .connect(
                  tunnel == null
                      ? route.address
                      : InetSocketAddress.createUnresolved(route.target, upstream.port()));
      Channel channel = connecting.channel();
      ChannelHandler untilReady =
          new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
              ready.tryFailure(cause); // Netty would log it with a stack trace.
            }
          };
      then(
          connecting,
          ready,
          () -> {
            channel.pipeline().addLast(UNTIL_READY, untilReady);
            if (tunnel == null) {
              handshake(channel, ready);
              return;
            }
            tunnel
                .connectFuture()
                .addListener(
                    done -> {
                      if (done.isSuccess()) {
                        handshake(channel, ready);
                      } else {
                        ready.tryFailure(
                            new IOException(
                                "the proxy opened no tunnel: " + FailureText.of(done.cause())));
                      }
                    });
          });
      return channel;
    }

    private void handshake(Channel channel, Promise<Channel> ready) {
      Runnable finish =
          () -> {
            channel.pipeline().remove(UNTIL_READY);
            ready.trySuccess(channel);
          };
      if (tls == null) {
        finish.run();
        return;
      }
      SslHandler handler = tls.newHandler(channel.alloc(), upstream.host(), upstream.port());
      then(handler.handshakeFuture(), ready, finish);
      channel.pipeline().addBefore(UNTIL_READY, null, handler);
    }

    private static void then(Future<?> step, Promise<Channel> ready, Runnable next) {
      step.addListener(
          _ -> {
            if (step.isSuccess()) {
              next.run();
            } else {
              ready.tryFailure(step.cause());
            }
          });
    }
  }
}
