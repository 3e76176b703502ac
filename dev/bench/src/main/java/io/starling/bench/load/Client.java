package io.starling.bench.load;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A session in any protocol. Setup requests return futures. Calls and events use a listener, so
 * that they allocate nothing. A client answers each invocation with the workload's payload.
 */
abstract class Client extends Connection {

  /** Receives the messages that a scenario measures. */
  interface Listener {
    /** Called for the result of a call, and for the acknowledgement of a publication. */
    default void result(long request) {}

    default void callFailed(String error) {}

    default void event(long stamp) {}
  }

  /** The request id that stands for the handshake. */
  static final long JOIN = 0;

  private final SequencedMap<Long, CompletableFuture<Long>> pending = new LinkedHashMap<>();
  private final CompletableFuture<Long> joined = replyTo(JOIN);
  private final CompletableFuture<Long> closed = new CompletableFuture<>();
  private Listener listener = new Listener() {};
  private long lastRequest;
  private boolean leaving;

  Client(Loop loop, Channel channel) {
    super(loop, channel);
  }

  /** Registers a procedure. The future has the registration's id. */
  abstract CompletableFuture<Long> register(int procedure);

  abstract CompletableFuture<Long> unregister(long registration);

  abstract CompletableFuture<Long> subscribe(int topic);

  /** Sends a call, and returns its request id. */
  abstract long call(int procedure);

  abstract void publish(int topic, long stamp);

  /** Starts the protocol's way of closing a connection. */
  void sayGoodbye() {
    close();
  }

  final CompletableFuture<Long> joined() {
    return joined;
  }

  /** Ends the session. The future completes when the connection is closed. */
  final CompletableFuture<Long> leave() {
    leaving = true;
    sayGoodbye();
    return closed;
  }

  final boolean isLeaving() {
    return leaving;
  }

  final void listen(Listener listener) {
    this.listener = listener;
  }

  final Listener listener() {
    return listener;
  }

  final void onFailure(Consumer<Throwable> action) {
    var _ = closed.whenComplete((_, cause) -> Optional.ofNullable(cause).ifPresent(action));
  }

  final long nextRequest() {
    return ++lastRequest;
  }

  final CompletableFuture<Long> replyTo(long request) {
    return pending.computeIfAbsent(request, _ -> new CompletableFuture<>());
  }

  final long oldestRequest() {
    return pending.sequencedKeySet().getFirst();
  }

  final void confirm(long request, long id) {
    Objects.requireNonNull(pending.remove(request), "a reply has no request").complete(id);
  }

  /** Handles a reply in a protocol whose replies do not show the kind of their request. */
  final void answered(long request) {
    if (!pending.isEmpty() && pending.containsKey(request)) {
      confirm(request, request);
    } else {
      listener.result(request);
    }
  }

  final void fail(Throwable cause) {
    closed.completeExceptionally(cause);
    pending.values().forEach(reply -> reply.completeExceptionally(cause));
    close();
  }

  @Override
  public final void channelInactive(ChannelHandlerContext context) {
    if (leaving || loop.executor.isShuttingDown()) {
      closed.complete(0L);
    } else {
      fail(new IOException("the server closed the connection"));
    }
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    fail(cause);
  }
}
