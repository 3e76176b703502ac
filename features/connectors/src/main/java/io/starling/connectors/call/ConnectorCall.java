package io.starling.connectors.call;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.connectors.call.Failure.Dispatched;
import io.starling.connectors.document.Connector;
import io.starling.connectors.document.Login;
import io.starling.connectors.document.Procedure;
import io.starling.connectors.oauth.AccessTokens;
import io.starling.connectors.request.RequestTemplate.Filled;
import io.starling.kit.http.TokenSource;
import io.starling.kit.http.Unreachable;
import io.starling.kit.http.Upstreams;
import io.starling.kit.http.Upstreams.Response;
import io.starling.kit.session.SessionPool;
import io.starling.kit.work.RealmWorkers;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Reservation;
import io.starling.router.port.ServiceCall;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of a connector's procedure.
 *
 * <p>Its steps run one after another, on event loops, or on a worker if there is much to write or
 * parse. Only {@link #abort} runs concurrently with them.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends the call.
final class ConnectorCall {

  /** The response bytes that the HTTP client buffers before they can be charged. */
  private static final int SHORT = 64 << 10;

  /** An event loop writes at most this much of a request, in about a millisecond. */
  private static final int LOOP_BYTES_MAX = 512 << 10;

  private static final int UNAUTHORIZED = 401;

  /** A small call has turned out to make a large request. */
  private static final class TooLargeForLoop extends RuntimeException {

    private static final long serialVersionUID = 1;

    TooLargeForLoop() {
      super(null, null, false, false);
    }
  }

  private final RunningConnector connector;
  private final Binding binding;
  private final Procedure procedure;
  private final ServiceCall call;
  private final EventLoop loop;
  private final Reservation memory;

  /** A test can run on a node that makes no deliveries, where nothing would clear its failure. */
  private boolean isTest;

  private final long startNanos = System.nanoTime();
  private @Nullable Response received;
  private Dispatched dispatched = Dispatched.NO;
  private long writtenOnLoop;
  private long shared;
  private boolean hasRenewedToken;
  private volatile boolean isAborted;
  private volatile @Nullable CompletableFuture<?> waiting;

  ConnectorCall(
      RunningConnector connector, Binding binding, Procedure procedure, ServiceCall call) {
    this.connector = connector;
    this.binding = binding;
    this.procedure = procedure;
    this.call = call;
    this.loop = connector.loop();
    this.memory = connector.reserve();
  }

  /** Starts the call, on the caller's loop. */
  void start() {
    call.onEnd(this::abort);
    step(call.isLong(), call.isLong() ? () -> prepare(memory) : this::prepareOnLoop);
  }

  private void prepareOnLoop() {
    try {
      prepare(this::chargeOnLoop);
    } catch (TooLargeForLoop _) {
      step(true, () -> prepare(memory));
    }
  }

  private void chargeOnLoop(long bytes) {
    writtenOnLoop += bytes;
    if (writtenOnLoop > LOOP_BYTES_MAX) {
      throw new TooLargeForLoop();
    }
    memory.accept(bytes);
  }

  private void abort() {
    isAborted = true;
    CompletableFuture<?> pending = waiting;
    if (pending != null && !pending.isDone()) {
      loop.execute(() -> pending.cancel(false));
    }
  }

  private void prepare(LongConsumer charge) {
    charge.accept(SHORT);
    Filled request = binding.request(call, charge);
    isTest = WebhookBinding.isTest(call);
    if (!connector.share().tryAdd(memory.bytes())) {
      memory.close();
      connector.declineForMemory(call, procedure);
      return;
    }
    shared = memory.bytes();
    if (!connector.document().limits().reusesConnections()) {
      request.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    }
    if (!request.headers().contains(HttpHeaderNames.USER_AGENT)) {
      request.headers().set(HttpHeaderNames.USER_AGENT, "starling");
    }
    TraceContext trace = call.trace();
    if (trace != null) {
      trace.forEach(request.headers()::set);
    }
    if (connector.document().login() instanceof Login.Header header) {
      request.headers().set(header.name(), header.value().reveal());
    }
    authorize(request);
  }

  private void authorize(Filled request) {
    AccessTokens tokens = connector.tokens();
    if (tokens == null) {
      send(request, null);
      return;
    }
    await(tokens.token())
        .whenComplete(
            (token, failure) -> {
              if (failure == null) {
                step(false, () -> send(request, token));
              } else {
                fail(failure);
              }
            });
  }

  private void send(Filled request, TokenSource.@Nullable Token token) {
    if (isAborted) {
      throw new Failure(WampUris.CANCELED, "the call has ended", dispatched);
    }
    HttpHeaders headers = request.headers();
    if (token != null) {
      connector.secrets().add(token.value());
      headers =
          headers.copy().set(HttpHeaderNames.AUTHORIZATION, "Bearer " + token.value().reveal());
    }
    Connector.Limits limits = connector.document().limits();
    ResponseBuffer buffer = new ResponseBuffer(binding.readsBody(), limits.responseSize(), memory);
    Upstreams.Request sent =
        new Upstreams.Request(
            procedure.request().method(),
            request.target(),
            headers,
            request.body(),
            limits.connectTimeout(),
            procedure.timeout(),
            limits.retries(),
            buffer);
    dispatched = Dispatched.UNKNOWN;
    Upstreams client = isTest ? connector.clientForTest() : connector.client(procedure);
    await(client.send(loop, connector.document().origin(), sent))
        .whenComplete(
            (response, failure) -> {
              if (failure != null) {
                fail(failure);
              } else if (response.status() == UNAUTHORIZED && token != null && renews(token)) {
                step(false, () -> authorize(request));
              } else {
                step(false, () -> received(buffer.complete(response)));
              }
            });
  }

  /** A service that responds with 401 has not performed the request, whatever its method is. */
  private boolean renews(TokenSource.Token rejected) {
    boolean renews =
        !hasRenewedToken && Objects.requireNonNull(connector.tokens()).reject(rejected);
    hasRenewedToken = true;
    return renews;
  }

  private void received(Response response) {
    received = response;
    dispatched = Dispatched.YES;
    if (!binding.readsBody()) {
      succeed(binding.result(call, response, memory));
      return;
    }
    int limit = connector.document().limits().responseSize();
    step(
        response.body().length > SHORT || ResponseBody.isCompressed(response),
        () ->
            succeed(
                binding.result(call, ResponseBody.decompressed(response, limit, memory), memory)));
  }

  private <T> CompletableFuture<T> await(CompletableFuture<T> pending) {
    waiting = pending;
    if (isAborted) {
      abort();
    }
    return pending;
  }

  private void step(boolean isLong, Runnable work) {
    if (isLong) {
      RealmWorkers.shared()
          .execute(
              new RealmWorkers.Client(connector.realm(), call.session()),
              "the connector's call",
              () -> step(false, work),
              () -> fail(new Failure(WampUris.UNAVAILABLE, SessionPool.TOO_MANY, dispatched)));
      return;
    }
    try {
      work.run();
    } catch (RuntimeException failure) {
      fail(failure);
    }
  }

  private void succeed(List<@Nullable Object> results) {
    ended(null);
    call.result(results);
  }

  private void fail(Throwable cause) {
    if (procedure.isWebhook() && cause instanceof Unreachable unsent && unsent.isBreakerOpen()) {
      release();
      connector.postpone(call, unsent);
      return;
    }

    Failure failure =
        isAborted
            ? new Failure(WampUris.CANCELED, "the call has ended", dispatched)
            : Failure.of(unwrap(cause), dispatched);
    ended(failure);
    if (cause instanceof MemoryRefusal full && full.isFull() && dispatched == Dispatched.NO) {
      call.decline(full.error(), full.text());
    } else {
      connector.answer(call, procedure, failure);
    }
  }

  private void release() {
    memory.close();
    connector.share().remove(shared);
    shared = 0;
  }

  private void ended(@Nullable Failure failure) {
    release();
    if (isTest && failure != null) {
      connector.counts().failed();
    } else {
      connector.ended(failure);
    }
    binding.ended(call, Duration.ofNanos(System.nanoTime() - startNanos), received, failure);
  }

  private static Throwable unwrap(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
