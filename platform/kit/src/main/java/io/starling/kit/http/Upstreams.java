package io.starling.kit.http;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.concurrent.Future;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.wamp.message.TraceContext;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 client with connection pools, and a circuit breaker for each service. Redirects are
 * not followed.
 *
 * <p>Thread-safe. A connection stays on the event loop of the request that opened it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures reach the response.
public final class Upstreams implements AutoCloseable {

  /** The lowest status that marks a client span as failed. */
  private static final int FIRST_OF_ERRORS = 400;

  private static final Set<HttpMethod> IDEMPOTENT =
      Set.of(
          HttpMethod.GET,
          HttpMethod.HEAD,
          HttpMethod.PUT,
          HttpMethod.DELETE,
          HttpMethod.OPTIONS,
          HttpMethod.valueOf("QUERY"));

  /** These need {@code Content-Length} even without a body (RFC 9110, section 8.6). */
  private static final Set<HttpMethod> USUALLY_WITH_BODY =
      Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH);

  /**
   * A request.
   *
   * @param target path and query, appended to the service's base path
   * @param headers modified by the client, which sets {@code Host} and {@code Content-Length}
   * @param connectTimeout the time limit for opening a connection
   * @param timeout the time limit for the whole response, unless the reader extends it
   * @param retries the maximum number of retries, with backoff, of a request without a response
   *     that is idempotent or was never sent
   * @param reader receives responses as they arrive; null if they are not streamed
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Request(
      HttpMethod method,
      String target,
      HttpHeaders headers,
      byte[] body,
      Duration connectTimeout,
      Duration timeout,
      int retries,
      @Nullable AnswerReader reader) {

    /** Creates a request whose response is buffered. */
    public Request(
        HttpMethod method,
        String target,
        HttpHeaders headers,
        byte[] body,
        Duration connectTimeout,
        Duration timeout,
        int retries) {
      this(method, target, headers, body, connectTimeout, timeout, retries, null);
    }

    /** Returns a copy of this request whose response is streamed. */
    public Request withReader(AnswerReader other) {
      return new Request(method, target, headers, body, connectTimeout, timeout, retries, other);
    }

    Request withBody(byte[] other) {
      return new Request(method, target, headers, other, connectTimeout, timeout, retries, reader);
    }

    boolean isIdempotent() {
      return IDEMPOTENT.contains(method);
    }
  }

  /** A response. The body is empty if it was streamed to a reader. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Response(int status, HttpHeaders headers, byte[] body) {}

  /** The failures that open a circuit breaker. A response never does, whatever its status. */
  public enum Outage {
    /** Failures to connect. For a client whose users share services, and choose the timeouts. */
    NO_CONNECTION,
    /** Failures to connect, and requests that time out or lose their connection. */
    NO_RESPONSE
  }

  private final Dialer dialer;
  private final int bodyMax;
  private final Tracer tracer;
  private final Outage outage;

  /** Each inner map is confined to its loop. */
  private final Map<EventLoop, Map<Upstream, IdleConnections>> idle;

  private final Map<Upstream, ConnectionReuse> reuse;
  private final LongAdder tooLong;

  /** Opened by failures to connect. */
  private final Breakers connectionBreakers;

  /**
   * Opened by requests without a response. Same as {@code connectionBreakers}, except in {@link
   * #forOperation}.
   */
  private final Breakers breakers;

  /**
   * Creates a client without connections.
   *
   * @param bodyMax the maximum size of a buffered response body, in bytes
   * @param tracer records the requests that belong to a trace
   */
  public Upstreams(OutboundPolicy policy, int bodyMax, Tracer tracer, Outage outage) {
    this(new Dialer(policy, InetAddress::getAllByName), bodyMax, tracer, outage);
  }

  Upstreams(Dialer dialer, int bodyMax, Tracer tracer, Outage outage) {
    this.dialer = dialer;
    this.bodyMax = bodyMax;
    this.tracer = tracer;
    this.outage = outage;
    this.idle = new ConcurrentHashMap<>();
    this.reuse = new ConcurrentHashMap<>();
    this.tooLong = new LongAdder();
    this.breakers = new Breakers(System::nanoTime);
    this.connectionBreakers = breakers;
  }

  private Upstreams(
      Upstreams shared,
      Map<EventLoop, Map<Upstream, IdleConnections>> idle,
      Breakers connectionBreakers,
      Breakers breakers,
      LongAdder tooLong) {
    this.dialer = shared.dialer;
    this.bodyMax = shared.bodyMax;
    this.tracer = shared.tracer;
    this.outage = shared.outage;
    this.idle = idle;
    this.breakers = breakers;
    this.tooLong = tooLong;
    this.reuse = shared.reuse;
    this.connectionBreakers = connectionBreakers;
  }

  /**
   * Returns a client for one operation of a service. It shares this client's connections, and its
   * failures to connect. Its requests without a response open only its own circuit breaker, and
   * appear only in its own {@link #lost}.
   */
  public Upstreams forOperation() {
    return new Upstreams(
        this, idle, connectionBreakers, new Breakers(System::nanoTime), new LongAdder());
  }

  /** Returns a client that shares this client's connections, but none of its circuit breakers. */
  public Upstreams withOwnBreakers() {
    Breakers own = new Breakers(System::nanoTime);
    return new Upstreams(this, idle, own, own, tooLong);
  }

  /**
   * Returns a client that shares this client's circuit breakers and counts, but no connection. Each
   * realm needs one: HTTP/1.1 cannot tell a service's late second response from the response to the
   * next request on that connection. The caller closes it.
   */
  public Upstreams withOwnConnections() {
    return new Upstreams(this, new ConcurrentHashMap<>(), connectionBreakers, breakers, tooLong);
  }

  /**
   * Sends a request. Cancelling the result aborts it.
   *
   * @param loop on which the response arrives
   * @return fails with {@link Unreachable} if the request was not sent, with a {@link
   *     java.util.concurrent.TimeoutException} if the service is silent, or with another cause
   */
  public CompletableFuture<Response> send(EventLoop loop, Upstream upstream, Request request) {
    CompletableFuture<Response> response = new CompletableFuture<>();
    HttpHeaders headers = request.headers.set(HttpHeaderNames.HOST, upstream.authority());
    trace(upstream, request, response);
    if (request.body.length > 0 || USUALLY_WITH_BODY.contains(request.method)) {
      headers.set(HttpHeaderNames.CONTENT_LENGTH, request.body.length);
    }
    Unreachable refusal = refusal(upstream);
    if (refusal != null) {
      loop.execute(() -> response.completeExceptionally(refusal));
    } else if (loop.inEventLoop()) {
      new Exchange(this, loop, upstream, request, response).start();
    } else {
      loop.execute(new Exchange(this, loop, upstream, request, response)::start);
    }
    return response;
  }

  private @Nullable Unreachable refusal(Upstream upstream) {
    Unreachable own = breakers.refusal(upstream);
    return own != null || breakers.equals(connectionBreakers)
        ? own
        : connectionBreakers.refusal(upstream);
  }

  /** Records a client span for a traced request, and propagates its context. */
  private void trace(Upstream upstream, Request request, CompletableFuture<Response> answer) {
    TraceContext came = TraceContext.of(request.headers::get);
    if (came == null) {
      return;
    }
    String method = request.method.name();
    Span span =
        tracer
            .begin(Span.Kind.CLIENT, method, came)
            .with("http.request.method", method)
            .with("server.address", upstream.host())
            .with("server.port", upstream.port());
    Objects.requireNonNull(span.next(came)).forEach(request.headers::set);
    answer.whenComplete(
        (response, failure) -> {
          if (response == null) {
            span.end(failure.getClass().getName());
          } else {
            int status = response.status;
            span.with("http.response.status_code", status)
                .end(status < FIRST_OF_ERRORS ? null : Integer.toString(status));
          }
        });
  }

  /** Returns why services are unreachable now, by host and port. Alarms are raised from it. */
  public Map<String, String> lost() {
    return breakers.unreachable();
  }

  /** Returns how many responses were too large to be buffered. */
  public long tooLong() {
    return tooLong.sum();
  }

  IdleConnections idle(EventLoop loop, Upstream upstream) {
    return idle.computeIfAbsent(loop, _ -> new HashMap<>())
        .computeIfAbsent(upstream, _ -> new IdleConnections(loop, reuse(upstream)));
  }

  private ConnectionReuse reuse(Upstream upstream) {
    return reuse.computeIfAbsent(upstream, _ -> new ConnectionReuse(upstream.authority()));
  }

  Future<Channel> dial(EventLoop loop, Upstream upstream, Duration timeout) {
    return dialer.dial(loop, upstream, timeout);
  }

  UpstreamConnection connected(EventLoop loop, Upstream upstream, Channel channel) {
    if (outage == Outage.NO_CONNECTION || !breakers.equals(connectionBreakers)) {
      connectionBreakers.succeeded(upstream);
    }
    return new UpstreamConnection(channel, idle(loop, upstream), bodyMax);
  }

  void connectionFailed(Upstream upstream, Throwable cause) {
    connectionBreakers.failed(upstream, cause);
  }

  void responded(Upstream upstream) {
    connectionBreakers.succeeded(upstream);
    breakers.succeeded(upstream);
  }

  void requestFailed(Upstream upstream, Throwable cause) {
    if (cause instanceof TooLongFrameException) {
      tooLong.increment();
      breakers.succeeded(upstream);
    } else if (outage == Outage.NO_RESPONSE) {
      breakers.failed(upstream, cause);
    }
  }

  @Override
  public void close() {
    idle.forEach(
        (loop, channels) -> {
          if (!loop.isShuttingDown()) {
            loop.execute(() -> channels.values().forEach(IdleConnections::close));
          }
        });
  }
}
