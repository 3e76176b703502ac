package io.starling.bench.load;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Connects a scenario's clients, and counts their problems. The methods that declare an exception
 * wait for the event loop, and are for the main thread. The others must run on the loop.
 */
final class Driver implements AutoCloseable {

  private static final int CONCURRENT_HANDSHAKES = 64;
  private static final int REQUESTS_PER_TIMEOUT = 256;

  private final Loop loop = new Loop();
  private final List<Client> opened = new ArrayList<>();
  private final int sources;
  private final Duration timeout;
  private @Nullable SslContext tls;
  private int connections;
  private long errors;
  private long failures;
  private @Nullable String firstProblem;

  Driver(int sources, Duration timeout) {
    this.sources = sources;
    this.timeout = timeout;
  }

  List<Client> open(int count, IntFunction<Target> targets) throws Exception {
    return open(count, CONCURRENT_HANDSHAKES, targets);
  }

  /** Opens sessions with a limited number of concurrent handshakes, and waits for all of them. */
  List<Client> open(int count, int concurrency, IntFunction<Target> targets) throws Exception {
    List<CompletableFuture<Client>> sessions = new ArrayList<>();
    awaitAll(
        "sessions",
        count,
        i -> {
          Target target = targets.apply(i);
          sessions.add(
              i < concurrency
                  ? connect(target)
                  : sessions.get(i - concurrency).thenCompose(_ -> connect(target)));
          return sessions.get(i);
        });
    List<Client> clients = sessions.stream().map(CompletableFuture::join).toList();
    opened.addAll(clients);
    return clients;
  }

  /** Ends the sessions that {@link #open} has returned. */
  void leaveAll() throws Exception {
    awaitAll("goodbyes", opened.size(), i -> opened.get(i).leave().exceptionally(_ -> 0L));
  }

  /** Makes requests on the loop, and waits for all replies as long as they keep arriving. */
  void awaitAll(String what, int count, IntFunction<CompletableFuture<?>> request)
      throws Exception {
    CompletableFuture<?>[] replies = new CompletableFuture<?>[count];
    run(() -> Arrays.setAll(replies, request));
    for (int from = 0; from < count; from += REQUESTS_PER_TIMEOUT) {
      var batch = Arrays.copyOfRange(replies, from, Math.min(count, from + REQUESTS_PER_TIMEOUT));
      try {
        CompletableFuture.allOf(batch).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        throw new IOException("timed out waiting for " + what + "; " + describeProblems(), e);
      }
    }
  }

  /** Returns whether a condition, evaluated on the loop, became true within the timeout. */
  boolean eventually(Callable<Boolean> condition) throws Exception {
    long startNanos = System.nanoTime();
    while (!get(condition)) {
      if (System.nanoTime() - startNanos > timeout.toNanos()) {
        return false;
      }
      Thread.sleep(10);
    }
    return true;
  }

  <T> T get(Callable<T> task) throws Exception {
    return loop.executor.submit(task).get();
  }

  void run(Runnable task) throws Exception {
    loop.executor.submit(task).get();
  }

  String describeProblems() throws Exception {
    return get(() -> firstProblem == null ? "no error was reported" : firstProblem);
  }

  void reportProblems(Result result) throws Exception {
    run(
        () -> {
          result.put("errors", errors);
          result.put("failures", failures);
          if (firstProblem != null) {
            result.put("first_error", firstProblem);
          }
        });
  }

  void schedule(long delayNanos, Runnable task) {
    var _ = loop.executor.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
  }

  /** Counts a failed operation on a working connection. */
  void countError(String problem) {
    errors++;
    firstProblem = Objects.requireNonNullElse(firstProblem, problem);
  }

  private void countFailure(Throwable cause) {
    failures++;
    firstProblem = Objects.requireNonNullElse(firstProblem, cause.toString());
  }

  /** Opens one session. If its connection fails, now or later, the driver counts that. */
  CompletableFuture<Client> connect(Target target) {
    Channel channel;
    try {
      channel = newChannel(target.endpoint());
    } catch (ChannelException | SSLException e) {
      countFailure(e);
      return CompletableFuture.failedFuture(e);
    }
    Client client = target.clients().apply(loop, channel);
    client.onFailure(this::countFailure);
    start(client, target.endpoint(), client::fail);
    return client.joined().thenApply(_ -> client);
  }

  /** Opens a connection without TLS that is not a single session. The driver counts nothing. */
  void connect(
      Endpoint endpoint,
      BiFunction<Loop, Channel, Connection> factory,
      Consumer<Throwable> onFailure) {
    start(factory.apply(loop, newSocket()), endpoint, onFailure);
  }

  private void start(Connection connection, Endpoint endpoint, Consumer<Throwable> onFailure) {
    Channel channel = connection.channel;
    channel.pipeline().addLast(connection);
    loop.executor.register(channel).addListener(_ -> dial(channel, endpoint, onFailure));
  }

  private static Channel newSocket() {
    Channel channel = new EpollSocketChannel();
    channel.config().setOption(ChannelOption.TCP_NODELAY, true);
    return channel;
  }

  private Channel newChannel(Endpoint endpoint) throws SSLException {
    Channel channel = newSocket();
    if (endpoint.tls()) {
      if (tls == null) {
        // Measured nodes have development certificates.
        tls =
            SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build();
      }
      // An engine without a peer address resumes no session, so every handshake is a full one.
      SslHandler handler = tls.newHandler(channel.alloc());
      handler.setHandshakeTimeoutMillis(timeout.toMillis());
      channel.pipeline().addLast(handler);
    }
    return channel;
  }

  private void dial(Channel channel, Endpoint endpoint, Consumer<Throwable> onFailure) {
    InetSocketAddress source = null;
    if (sources > 1) {
      source = new InetSocketAddress("127.0.0." + (2 + connections++ % sources), 0);
      channel.config().setOption(EpollChannelOption.IP_BIND_ADDRESS_NO_PORT, true);
    }
    channel
        .connect(endpoint.address(), source)
        .addListener(
            connected -> {
              if (!connected.isSuccess()) {
                onFailure.accept(connected.cause());
              }
            });
  }

  @Override
  public void close() {
    loop.close();
  }
}
