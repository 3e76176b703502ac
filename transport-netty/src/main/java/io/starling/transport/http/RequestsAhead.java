package io.starling.transport.http;

import io.netty.handler.codec.http.FullHttpRequest;
import io.starling.transport.link.HeldInput;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import java.util.function.Consumer;

/**
 * Passes a connection's requests on one at a time. Those that a client has sent without waiting for
 * the previous response count towards {@code limits.unfinished-size}. They are not served after the
 * connection has closed, because the client cannot learn their outcome.
 *
 * <p>Threads: confined to its loop.
 */
final class RequestsAhead implements HeldInput.Reader<FullHttpRequest> {

  /** The object overhead of a small request, in bytes. */
  private static final int REQUEST = 1 << 10;

  private final NettyLoop loop;
  private final Consumer<FullHttpRequest> server;
  private final HeldInput<FullHttpRequest> held;
  private final Runnable refusal;
  private boolean isRefused;

  /**
   * Creates an empty queue.
   *
   * @param server takes over a request. The next one waits until {@link #proceed}
   * @param refusal responds to the first request for which there was no room, when it is its turn
   */
  RequestsAhead(NettyLoop loop, Consumer<FullHttpRequest> server, Runnable refusal) {
    this.loop = loop;
    this.server = server;
    this.refusal = refusal;
    this.held = new HeldInput<>(this, loop.counters());
  }

  /** Takes over a request. If there is no room for it, all later ones are dropped too. */
  void add(FullHttpRequest request) {
    if (isRefused) {
      request.release();
    } else if (held.isHeld() && !hasRoomFor(request)) {
      isRefused = true;
      request.release();
      loop.counters().add(TransportCounter.UNFINISHED_REFUSED);
      held.end(refusal);
    } else {
      held.add(request);
    }
  }

  private boolean hasRoomFor(FullHttpRequest request) {
    long memory = memoryOf(request);
    charge(memory);
    boolean hasRoom = loop.hasRoom(held.memory() + memory);
    charge(-memory);
    return hasRoom;
  }

  /** Serves the waiting requests, until one responds asynchronously. */
  void proceed() {
    held.proceed();
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  void discard() {
    held.end(() -> {}); // A closed connection gets no refusal either.
    held.discard();
  }

  @Override
  public void read(FullHttpRequest request) {
    held.hold();
    server.accept(request);
  }

  @Override
  public void release(FullHttpRequest request) {
    request.release();
  }

  @Override
  public long memoryOf(FullHttpRequest request) {
    return bytesOf(request);
  }

  /** Returns the memory of a waiting request. */
  static int bytesOf(FullHttpRequest request) {
    return Math.max(REQUEST, RequestHeadMemory.of(request)) + request.content().readableBytes();
  }

  @Override
  public void charge(long bytes) {
    loop.takeRoom(bytes);
  }
}
