package io.starling.transport;

import io.starling.router.Router;
import io.starling.router.port.AnonymousAuthenticator;
import io.starling.router.port.Authorizer;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.Services;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** A router with one realm, {@code realm1}, and a transport on the loopback address. */
final class TestNode implements AutoCloseable {

  static final SocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  final NettyTransport transport;

  private TestNode(NettyTransport transport) {
    this.transport = transport;
  }

  static TestNode start() {
    return start(Limits.DEFAULT, TransportSettings.DEFAULT);
  }

  static TestNode start(Limits limits, TransportSettings settings) {
    return start(limits, settings, Services.NONE);
  }

  static TestNode start(Limits limits, TransportSettings settings, Services services) {
    return start(limits, settings, services, 2);
  }

  static TestNode start(Limits limits, TransportSettings settings, Services services, int loops) {
    RealmDirectory realms = RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1"))));
    Router router =
        new Router(
            limits,
            new Ports(realms, new AnonymousAuthenticator(), Authorizer.ALLOW_ALL, services),
            Router.Randomness.secure(),
            loops,
            System.nanoTime());
    return new TestNode(NettyTransport.start(router, limits, settings));
  }

  /** Opens a listener and returns its first address. */
  SocketAddress open(Listener listener) {
    try {
      return transport.open(listener).getFirst();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The addresses of a block that fixes one octet, such as {@code 127.0.0.0/8}. */
  static Predicate<InetAddress> addressesOf(String block) {
    int first = Integer.parseInt(block.substring(0, block.indexOf('.')));
    return address -> (address.getAddress()[0] & 0xFF) == first;
  }

  /** The usual limits, but for what may be queued for a session. */
  static Limits queueLimits(long soft, long hard, SlowReceiverPolicy policy) {
    return Limits.DEFAULT.withOutbound(soft, hard, policy);
  }

  /** A count over all loops. */
  long count(TransportCounter counter) {
    return transport.counters().stream().mapToLong(counters -> counters.get(counter)).sum();
  }

  /**
   * Fires the timers that are due at a future value of {@link System#nanoTime}. The timers stay
   * that far ahead, so all shorter timeouts expire at once from then on.
   */
  void advanceTo(long nanos) {
    for (NettyLoop loop : transport.loops()) {
      loop.eventLoop().submit(() -> loop.core().advance(nanos)).syncUninterruptibly();
    }
  }

  /** Fires the timers that are due within a time from now; see {@link #advanceTo}. */
  void advanceBy(Duration time) {
    advanceTo(System.nanoTime() + time.toNanos());
  }

  /**
   * Blocks all loops while a step runs. A client that connects and sends in the step cannot miss a
   * short timeout, which starts only when a loop takes the connection.
   */
  <T> T whilePaused(Callable<T> step) throws Exception {
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    try {
      for (NettyLoop loop : transport.loops()) {
        CompletableFuture<Void> paused = new CompletableFuture<>();
        loop.eventLoop()
            .execute(
                () -> {
                  paused.complete(null);
                  resumed.join();
                });
        paused.join();
      }
      return step.call();
    } finally {
      resumed.complete(null);
    }
  }

  /** Connects and sends a text before any timeout of the connection starts. */
  TestClient connectAndSend(SocketAddress address, String text) throws Exception {
    return whilePaused(
        () -> {
          TestClient client = TestClient.plain(address, true, SerializerFormat.JSON);
          client.out.write(text.getBytes(StandardCharsets.US_ASCII));
          client.out.flush();
          return client;
        });
  }

  @Override
  public void close() {
    transport.close(Duration.ZERO);
  }
}
