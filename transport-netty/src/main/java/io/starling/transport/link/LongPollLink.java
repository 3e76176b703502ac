package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.framing.Subprotocol;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A client that fetches each message or batch with a request (WAMP, "HTTP Longpoll Transport").
 *
 * <p>Only one request waits at a time. A second one replaces the first, which gets an empty
 * response. This is because a client retries on a new connection, possibly before the router
 * notices that the old one has broken.
 *
 * <p>A failed response ends the session, because messages are not acknowledged and one could be
 * missing. If nothing was written, the messages wait for the next request instead. Nothing more is
 * sent until the outcome is known, to preserve the order.
 *
 * <p>Threads: as {@link HttpLink}.
 */
public final class LongPollLink extends HttpLink {

  /** A request for messages. */
  public interface Poll extends Request {

    /** Sends messages to the client. */
    void messages(Subprotocol protocol, ByteBuf messages, Delivery delivery);
  }

  private final Duration receiveTimeout;
  private @Nullable Poll poll;

  /**
   * Creates the link of a new transport. Call {@link #begin} next.
   *
   * @param receiveTimeout how long a request waits for messages
   * @param idleTimeout the maximum time between requests
   * @param forget called once when the transport has ended
   */
  public LongPollLink(
      NettyLoop loop,
      Subprotocol protocol,
      Duration receiveTimeout,
      Duration idleTimeout,
      Runnable forget) {
    super(loop, protocol, idleTimeout, forget);
    this.receiveTimeout = receiveTimeout;
  }

  @Override
  String name() {
    return "longpoll";
  }

  /** Handles a receive request. */
  public void receive(Poll request) {
    atHome(() -> await(request), request::gone);
  }

  private void await(Poll request) {
    if (!isFetchable()) {
      request.gone();
      return;
    }
    Poll earlier = poll;
    poll = request;
    schedule(receiveTimeout);
    if (earlier != null) {
      earlier.done();
    }
    fetch();
  }

  @Override
  void abandoned(Request request) {
    if (request.equals(poll)) {
      poll = null;
      scheduleIdle();
    }
  }

  @Override
  ByteBuf framed(ByteBuf message) {
    return message;
  }

  @Override
  boolean isAwaited() {
    return poll != null;
  }

  @Override
  void fetch() {
    Poll waiting = poll;
    if (waiting == null || underWay() > 0) {
      return;
    }
    if (pending() > 0) {
      poll = null;
      scheduleIdle();
      answer(waiting);
    } else if (!isFetchable()) {
      poll = null;
      waiting.done();
    }
  }

  private void answer(Poll waiting) {
    long before = queuedBytes();
    ByteBuf messages = fetched();
    long cost = before - queuedBytes();
    departed(messages, cost);
    waiting.messages(
        protocol(),
        messages.retainedDuplicate(),
        fate -> atHome(() -> answered(messages, cost, fate), messages::release));
  }

  /** Takes one message off the queue, or all when they are batched. */
  private ByteBuf fetched() {
    ByteBuf first = poll();
    if (first == null) {
      throw new IllegalStateException("nothing is pending");
    }
    if (!protocol().batched() || pending() == 0) {
      return first;
    }
    CompositeByteBuf all = loop.allocator().compositeDirectBuffer(pending() + 1);
    all.addComponent(true, first);
    for (ByteBuf next = poll(); next != null; next = poll()) {
      all.addComponent(true, next);
    }
    return all;
  }

  private void answered(ByteBuf messages, long cost, Fate fate) {
    arrived(cost);
    if (isClosed()) {
      messages.release();
      return;
    }
    switch (fate) {
      case SENT -> {
        messages.release();
        if (poll == null) {
          // Restarts the timeout, because sending a large response can take long.
          scheduleIdle();
        }
        fetch();
      }
      case UNSENT -> {
        putBack(messages);
        fetch();
      }
      case LOST -> {
        messages.release();
        lost();
      }
    }
  }

  private void lost() {
    loop.counters().add(TransportCounter.IO_ERRORS);
    end();
  }

  @Override
  void ended() {
    Poll waiting = poll;
    poll = null;
    if (waiting != null) {
      waiting.done();
    }
  }

  @Override
  void silent() {
    if (underWay() > 0) {
      // The client has polled again, so it has abandoned the response that is still unsent.
      lost();
      return;
    }
    Poll waiting = poll;
    poll = null;
    scheduleIdle();
    if (waiting != null) {
      waiting.done();
    }
  }
}
