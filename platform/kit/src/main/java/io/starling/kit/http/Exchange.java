package io.starling.kit.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.Future;
import io.starling.kit.http.Upstreams.Request;
import io.starling.kit.http.Upstreams.Response;
import io.starling.transport.IoBackend;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One request with its timeout and its retries. Confined to its event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // Failures reach the response.
final class Exchange implements UpstreamConnection.Outcome {

  private static final Backoff RETRY =
      Backoff.doubling(Duration.ofMillis(100), Duration.ofSeconds(5));
  private static final byte[] EMPTY = {};

  private final Upstreams client;
  private final EventLoop loop;
  private final Upstream upstream;
  private final Request request;
  private final CompletableFuture<Response> response;

  /** Released once the request can no longer be retried, because a stream may last for hours. */
  private byte[] body;

  private int failures;
  private boolean isSent;
  private boolean isReused;
  private @Nullable Future<?> timer;
  private @Nullable Future<Channel> dialing;
  private @Nullable UpstreamConnection connection;

  Exchange(
      Upstreams client,
      EventLoop loop,
      Upstream upstream,
      Request request,
      CompletableFuture<Response> response) {
    this.client = client;
    this.loop = loop;
    this.upstream = upstream;
    this.request = request.withBody(EMPTY);
    this.body = request.body();
    this.response = response;
  }

  void start() {
    timeOutAfter(request.timeout());
    response.whenComplete(
        (_, failure) -> {
          if (timer != null) {
            timer.cancel(false);
          }
          if (failure != null && !loop.isShuttingDown()) {
            loop.execute(this::abort);
          }
        });
    attempt();
  }

  private void timeOutAfter(Duration time) {
    timer = loop.schedule(() -> timeOut(time), time.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void timeOut(Duration waited) {
    AnswerReader reader = request.reader();
    Duration more = reader == null ? Duration.ZERO : reader.moreTime();
    if (more.isPositive() && !response.isDone()) {
      timeOutAfter(more);
      return;
    }
    String within = " within " + waited.toMillis() + " ms";
    TimeoutException timeout = new TimeoutException("no response" + within);
    if (dialing != null && !dialing.isDone()) {
      client.connectionFailed(upstream, new ConnectTimeoutException("no connection" + within));
    } else if (connection != null && !response.isDone()) {
      client.requestFailed(upstream, timeout);
    }
    response.completeExceptionally(timeout);
  }

  private void abort() {
    if (timer != null) {
      timer.cancel(false);
    }
    if (dialing != null) {
      dialing.cancel(false);
    }
    if (connection != null) {
      connection.giveUp(this);
    }
  }

  private void attempt() {
    if (response.isDone()) {
      return;
    }
    IdleConnections idle = client.idle(loop, upstream);
    UpstreamConnection pooled = request.isIdempotent() ? idle.take() : idle.takeSafe();
    isReused = pooled != null;
    if (pooled == null) {
      Future<Channel> dialed = client.dial(loop, upstream, request.connectTimeout());
      dialing = dialed;
      dialed.addListener(_ -> connected(dialed));
    } else {
      // Unsolicited bytes must be read first, or they would be mistaken for the response.
      IoBackend.runBehindIo(loop, () -> reuse(pooled, idle));
    }
  }

  private void reuse(UpstreamConnection pooled, IdleConnections idle) {
    if (pooled.isUsable() && !response.isDone()) {
      write(pooled);
    } else {
      idle.keep(pooled);
      attempt();
    }
  }

  private void connected(Future<Channel> dialed) {
    if (dialed.isSuccess()) {
      UpstreamConnection opened = client.connected(loop, upstream, dialed.getNow());
      if (response.isDone()) {
        opened.close();
      } else {
        write(opened);
      }
    } else if (!dialed.isCancelled()) {
      Throwable cause = dialed.cause();
      client.connectionFailed(upstream, cause);
      retryOrFail(isSent ? cause : Unreachable.notConnected(cause));
    }
  }

  private void write(UpstreamConnection to) {
    connection = to;
    isSent = true;
    to.send(
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1,
            request.method(),
            upstream.basePath() + request.target(),
            Unpooled.wrappedBuffer(body),
            request.headers(),
            EmptyHttpHeaders.INSTANCE),
        request.reader(),
        this);
  }

  @Override
  public void passedOn() {
    body = EMPTY;
    client.responded(upstream);
  }

  @Override
  public void answered(Response received) {
    client.responded(upstream);
    response.complete(received);
  }

  @Override
  public void failed(Throwable cause, boolean hasBegun) {
    connection = null;
    if (isReused && !hasBegun && request.isIdempotent()) {
      attempt(); // The service may have closed the connection while it was idle.
    } else {
      client.requestFailed(upstream, cause);
      retryOrFail(cause);
    }
  }

  @Override
  public void brokenOff(Throwable cause) {
    response.completeExceptionally(cause);
  }

  private void retryOrFail(Throwable cause) {
    if (failures < request.retries() && (!isSent || request.isIdempotent())) {
      Duration delay = RETRY.delay(++failures, ThreadLocalRandom.current());
      loop.schedule(this::attempt, delay.toNanos(), TimeUnit.NANOSECONDS);
    } else {
      response.completeExceptionally(cause);
    }
  }
}
