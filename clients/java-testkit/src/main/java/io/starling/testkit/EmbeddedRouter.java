package io.starling.testkit;

import io.starling.client.ClientConfig;
import io.starling.client.ClientLoops;
import io.starling.client.WampClient;
import io.starling.router.Router;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.ResumeLimits;
import io.starling.transport.Listener;
import io.starling.transport.NettyTransport;
import io.starling.transport.TransportSettings;
import io.starling.transport.limits.ConnectionLimits;
import io.starling.wamp.text.DurationText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A router in this process, open to anonymous clients over WebSocket and raw TCP on free loopback
 * ports. Use it directly, or let {@link StarlingTest} start one for a JUnit test.
 *
 * {@snippet :
 * try (EmbeddedRouter router = EmbeddedRouter.start("realm1");
 *     WampClient client = router.connect("realm1")) {
 *   client.publish("com.shop.sold", "book").join();
 * }
 * }
 *
 * <p>May be used from any thread. {@link #close()} also closes the clients from {@link #connect}.
 */
public final class EmbeddedRouter implements AutoCloseable {

  private static final int LOOPS = 2;
  private static final Duration CONNECT_PATIENCE = Duration.ofSeconds(20);

  /** Tests open many connections from one address, as fast as they can. */
  private static final TransportSettings TRANSPORT =
      TransportSettings.DEFAULT.with(ConnectionLimits.NONE);

  private static final Limits LIMITS = Limits.DEFAULT.with(ResumeLimits.of(Duration.ofSeconds(30)));

  private final Router router;
  private final NettyTransport transport;
  private final ClientLoops clientLoops = ClientLoops.create(1);
  private final Deque<WampClient> clients = new ArrayDeque<>();
  private final URI webSocketUrl;
  private final URI rawTcpUrl;

  private EmbeddedRouter(Router router, NettyTransport transport) {
    this.router = router;
    this.transport = transport;
    this.webSocketUrl = URI.create("ws://" + openOnLoopback(Listener::http, "http") + "/ws");
    this.rawTcpUrl = URI.create("rs://" + openOnLoopback(Listener::rawTcp, "raw-tcp"));
  }

  /** Starts a router with these realms, lenient as routers are by default. */
  public static EmbeddedRouter start(String... realms) {
    return start(Arrays.stream(realms).map(realm -> RealmSettings.lenient(Uri.of(realm))).toList());
  }

  /** Starts a router with these realms. */
  public static EmbeddedRouter start(List<RealmSettings> realms) {
    return start(Ports.open(RealmDirectory.of(realms)));
  }

  /** Starts a router whose realms, authentication and authorization come from the given ports. */
  public static EmbeddedRouter start(Ports ports) {
    Router router = new Router(LIMITS, ports, Router.Randomness.secure(), LOOPS, System.nanoTime());
    router.setWallClock(System.currentTimeMillis(), System.nanoTime());
    NettyTransport transport = NettyTransport.start(router, LIMITS, TRANSPORT);
    try {
      return new EmbeddedRouter(router, transport);
    } catch (RuntimeException e) {
      transport.close(Duration.ZERO);
      throw e;
    }
  }

  /** Returns the router itself. */
  public Router router() {
    return router;
  }

  /** Returns the WebSocket URL. */
  public URI url() {
    return webSocketUrl;
  }

  /** Returns the URL for a transport. */
  public URI url(RouterTransport kind) {
    return switch (kind) {
      case WEBSOCKET -> webSocketUrl;
      case RAW_TCP -> rawTcpUrl;
    };
  }

  /**
   * Opens an additional listener, for example with TLS.
   *
   * @return the addresses it listens on
   * @throws UncheckedIOException if it cannot be opened
   */
  public List<SocketAddress> open(Listener listener) {
    try {
      return transport.open(listener);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Connects a client over WebSocket and waits until it has joined; it is closed with the router.
   */
  public WampClient connect(String realm) {
    return connect(config(realm).build());
  }

  /** Connects a client and waits until it has joined; it is closed with the router. */
  public WampClient connect(ClientConfig config) {
    WampClient client = join(config);
    synchronized (clients) {
      clients.push(client);
    }
    return client;
  }

  /** Returns a configuration builder for a WebSocket client of this router. */
  public ClientConfig.Builder config(String realm) {
    return config(realm, RouterTransport.WEBSOCKET);
  }

  /** Returns a configuration builder for a client of this router. */
  public ClientConfig.Builder config(String realm, RouterTransport kind) {
    return ClientConfig.builder(url(kind).toString(), realm).loops(clientLoops);
  }

  /** Closes the clients from {@code connect}, and then the router. */
  @Override
  public void close() {
    List<WampClient> open;
    synchronized (clients) {
      open = List.copyOf(clients);
      clients.clear();
    }
    open.forEach(WampClient::close);
    transport.close(Duration.ZERO);
    clientLoops.close();
  }

  private interface ListenerKind {

    Listener at(String name, InetSocketAddress address);
  }

  private String openOnLoopback(ListenerKind kind, String name) {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    InetSocketAddress address = (InetSocketAddress) open(kind.at(name, anyPort)).getFirst();
    return "127.0.0.1:" + address.getPort();
  }

  /** Connects a client that the caller must close. */
  static WampClient join(ClientConfig config) {
    CompletableFuture<WampClient> joining = WampClient.connect(config);
    try {
      return joining.get(CONNECT_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the client could not join", e.getCause());
    } catch (TimeoutException e) {
      joining.cancel(false);
      throw new IllegalStateException(
          "the client did not join in " + DurationText.of(CONNECT_PATIENCE), e);
    } catch (InterruptedException e) {
      joining.cancel(false);
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while joining", e);
    }
  }
}
