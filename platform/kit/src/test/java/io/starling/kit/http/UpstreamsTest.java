package io.starling.kit.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.router.port.Tracer;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@FullTier
class UpstreamsTest {

  private static final int NO_CONTENT = 204;
  private static final InetAddress LOCAL = InetAddress.getLoopbackAddress();

  private static Upstreams client(Dialer.Resolver resolver) {
    Dialer dialer = new Dialer(OutboundPolicy.DEFAULT.unrestricted(), resolver);
    return new Upstreams(dialer, 1_000, Tracer.NONE, Upstreams.Outage.NO_CONNECTION);
  }

  @Test
  void anAddressWhereNobodyListensIsNoEnd() throws IOException {
    HttpServer service =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    service.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(NO_CONTENT, -1);
          exchange.close();
        });
    service.start();
    InetAddress[] addresses = {
      InetAddress.getByName("127.0.0.3"), InetAddress.getByName("127.0.0.1")
    };
    try (MultiThreadIoEventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Upstreams upstreams = client(host -> addresses)) {
      Upstream upstream = Upstream.of("http://both.example:" + service.getAddress().getPort());
      assertThat(upstreams.send(loops.next(), upstream, request("/")).join().status())
          .isEqualTo(NO_CONTENT);
      loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
    } finally {
      service.stop(0);
    }
  }

  @Test
  void whatNobodyWaitsForAnyMoreIsNotSent() throws IOException {
    List<String> served = new CopyOnWriteArrayList<>();
    HttpServer service = HttpServer.create(new InetSocketAddress(LOCAL, 0), 0);
    service.createContext(
        "/",
        exchange -> {
          served.add(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(NO_CONTENT, -1);
          exchange.close();
        });
    service.start();
    CompletableFuture<CompletableFuture<?>> late = new CompletableFuture<>();
    Dialer.Resolver resolver =
        host -> {
          if (host.startsWith("late")) {
            late.join().cancel(false);
          }
          return new InetAddress[] {LOCAL};
        };
    try (MultiThreadIoEventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Upstreams upstreams = client(resolver)) {
      int port = service.getAddress().getPort();
      late.complete(
          upstreams.send(
              loops.next(), Upstream.of("http://late.example:" + port), request("/late")));
      late.join().handle((response, cancelled) -> "").join();

      upstreams
          .send(loops.next(), Upstream.of("http://next.example:" + port), request("/next"))
          .join();

      assertThat(served).containsExactly("/next");
      loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
    } finally {
      service.stop(0);
    }
  }

  @Test
  void aServiceIsLostUntilAConnectionToItOpens() throws IOException {
    AtomicBoolean isKnown = new AtomicBoolean();
    Dialer.Resolver resolver =
        host -> {
          if (!isKnown.get()) {
            throw new UnknownHostException(host);
          }
          return new InetAddress[] {LOCAL};
        };
    HttpServer service = HttpServer.create(new InetSocketAddress(LOCAL, 0), 0);
    service.start();
    try (MultiThreadIoEventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Upstreams upstreams = client(resolver)) {
      String name = "shop.example:" + service.getAddress().getPort();
      Upstream upstream = Upstream.of("http://" + name);
      upstreams.send(loops.next(), upstream, request("/")).handle((_, failure) -> "").join();
      assertThat(upstreams.lost()).containsOnlyKeys(name);

      isKnown.set(true);
      upstreams.send(loops.next(), upstream, request("/")).join();

      assertThat(upstreams.lost()).isEmpty();
      loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
    } finally {
      service.stop(0);
    }
  }

  @Test
  void aServiceWithSeveralAddressesIsLostWhenRequestsEndBeforeAllAreTried() throws IOException {
    InetAddress[] addresses = {LOCAL, LOCAL};
    try (SilentPort silent = new SilentPort();
        MultiThreadIoEventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Upstreams upstreams = client(host -> addresses)) {
      Upstream upstream = Upstream.of("http://both.example:" + silent.port());
      Upstreams.Request request =
          new Upstreams.Request(
              HttpMethod.GET,
              "/",
              new DefaultHttpHeaders(),
              new byte[0],
              Duration.ofMillis(400),
              Duration.ofMillis(200),
              0);

      await()
          .until(
              () -> {
                upstreams.send(loops.next(), upstream, request).handle((_, _) -> "").join();
                return !upstreams.lost().isEmpty();
              });

      loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
    }
  }

  /** A port whose queue of connections is full, so that further ones wait in vain. */
  private static final class SilentPort implements AutoCloseable {

    private final ServerSocket socket = new ServerSocket(0, 1, LOCAL);
    private final List<SocketChannel> waiting = new ArrayList<>();

    SilentPort() throws IOException {
      for (int i = 0; i < 4; i++) {
        SocketChannel channel = SocketChannel.open();
        waiting.add(channel);
        channel.configureBlocking(false);
        channel.connect(socket.getLocalSocketAddress());
      }
    }

    int port() {
      return socket.getLocalPort();
    }

    @Override
    public void close() throws IOException {
      for (SocketChannel channel : waiting) {
        channel.close();
      }
      socket.close();
    }
  }

  @Test
  void theBodyOfARequestIsForgottenWhenItsAnswerFlows() throws IOException {
    CompletableFuture<?> begun = new CompletableFuture<>();
    AnswerReader reader =
        new AnswerReader() {
          @Override
          public void begun(int status, HttpHeaders headers) {
            begun.complete(null);
          }

          @Override
          public CompletableFuture<?> received(byte[] piece) {
            return CompletableFuture.completedFuture(null);
          }
        };
    HttpServer service = HttpServer.create(new InetSocketAddress(LOCAL, 0), 0);
    service.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().flush();
        });
    service.start();
    try (MultiThreadIoEventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Upstreams upstreams = client(InetAddress::getAllByName)) {
      List<WeakReference<byte[]>> bodies = new ArrayList<>();
      CompletableFuture<?> answer =
          upstreams.send(
              loops.next(),
              Upstream.of("127.0.0.1:" + service.getAddress().getPort()),
              request("/", body(bodies)).withReader(reader));
      begun.join();

      await().until(() -> isForgotten(bodies.getFirst()));

      assertThat(answer).isNotDone();
      answer.cancel(false);
      loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
    } finally {
      service.stop(0);
    }
  }

  private static byte[] body(List<WeakReference<byte[]>> bodies) {
    byte[] body = new byte[1_000];
    bodies.add(new WeakReference<>(body));
    return body;
  }

  private static boolean isForgotten(WeakReference<?> body) {
    System.gc();
    return body.refersTo(null);
  }

  private static Upstreams.Request request(String target) {
    return request(target, new byte[0]);
  }

  private static Upstreams.Request request(String target, byte[] body) {
    return new Upstreams.Request(
        HttpMethod.POST,
        target,
        new DefaultHttpHeaders(),
        body,
        Duration.ofSeconds(20),
        Duration.ofSeconds(50),
        0);
  }
}
