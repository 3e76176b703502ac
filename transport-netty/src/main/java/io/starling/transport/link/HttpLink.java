package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.starling.router.loop.Timer;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.framing.Batching;
import io.starling.wamp.framing.FramingViolation;
import io.starling.wamp.framing.Subprotocol;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.UnrepresentableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The router's {@link Link} to a client that sends and receives with separate HTTP requests. It has
 * no channel of its own. The subclasses implement receiving.
 *
 * <pre>
 *   OPEN --closed by the router--> CLOSING --all fetched, or nobody asks in time--> CLOSED
 *     |                                                                             ^
 *     +----- /close, nobody asks in time, a message was lost -----------------------+
 * </pre>
 *
 * <p>In CLOSING, the client can still fetch the last messages, such as an ABORT, and send a close
 * request.
 *
 * <p>Messages wait in buffers of their exact size until the client fetches them. Messages in flight
 * still count as queued.
 *
 * <p>Threads: confined to the loop that opened it. Methods that take a {@link Request} are safe for
 * all threads, because requests arrive on any loop.
 */
@SuppressWarnings("EnumOrdinal") // Kinds of shared frames only need to differ.
public abstract class HttpLink extends Timer implements Link, SlowReceivers.Receiver {

  private static final Logger log = LoggerFactory.getLogger(HttpLink.class);

  /** Room for an envelope in front of a payload of known size. */
  private static final int ENVELOPE = 512;

  /** The minimum overhead of a queued message, in bytes. */
  private static final int MESSAGE_COST = 128;

  /** A client's request, which gets exactly one response, from any thread. */
  public interface Request {

    /** Responds with success and no content. */
    void done();

    /** Responds that the request is invalid. */
    void refused(String reason);

    /** Responds that the transport no longer exists. */
    void gone();
  }

  /** Receives the outcome of sending messages. Called once, from any thread. */
  @FunctionalInterface
  public interface Delivery {

    void ended(Fate fate);
  }

  /** The outcome of sending messages. */
  public enum Fate {
    /** They were handed to the network. */
    SENT,
    /** The client disconnected before anything was written. */
    UNSENT,
    /** The client disconnected during the write, and may have received any part. */
    LOST
  }

  private enum State {
    OPEN,
    CLOSING,
    CLOSED
  }

  /** A request that arrived while reading was paused. Bounded, as each blocks its connection. */
  private record Held(ByteBuf body, Request request) {

    void refuse() {
      body.release();
      request.gone();
    }
  }

  final NettyLoop loop;
  private final Subprotocol protocol;
  private final Duration idleTimeout;
  private final Runnable forget;
  private final Serializer serializer;
  private final @Nullable Batching batching;
  private final Deque<ByteBuf> queue = new ArrayDeque<>(4);
  private final HeldInput<Held> held;
  private @Nullable Connection connection;
  private ConnectionAccount account = ConnectionAccount.NONE;
  private State state = State.OPEN;
  private long queued;
  private long underWay;
  private boolean aboveSoft;
  private boolean aborted;
  private boolean paused;
  private boolean roundEndAsked;
  private volatile boolean hasLoggedIn;

  /**
   * Creates the link of a new transport. Call {@link #begin} next.
   *
   * @param idleTimeout how long the client may have no pending receive request
   * @param forget called once when the transport has ended
   */
  HttpLink(NettyLoop loop, Subprotocol protocol, Duration idleTimeout, Runnable forget) {
    this.loop = loop;
    this.protocol = protocol;
    this.idleTimeout = idleTimeout;
    this.forget = forget;
    this.held = new HeldInput<>(new HeldRequests(), loop.counters());
    this.serializer = loop.serializer(protocol.format());
    this.batching = protocol.batched() ? new Batching(protocol.format()) : null;
  }

  /** Returns the name of the transport for the router. */
  abstract String name();

  /** Opens this transport's account next to its first connection's; before {@link #begin}. */
  public final void chargeLike(ConnectionAccount opener) {
    account = opener.openTransport(this::end);
  }

  /** Connects the client to the router; on the loop. */
  public final void begin(ConnectionInfo connectionInfo, Map<String, String> headers) {
    loop.counters().add(TransportCounter.HTTP_TRANSPORTS_OPENED);
    scheduleIdle();
    connection =
        loop.core().connect(this, connectionInfo.unboundOrigin(name(), headers), System.nanoTime());
    account.addFixed(
        ConnectionCosts.CONNECTION + ConnectionCosts.ofHeaders(headers.entrySet().iterator()));
  }

  // Requests.

  /**
   * Handles a request with a message or a batch.
   *
   * @param body ownership of one reference passes to this method
   */
  public final void send(ByteBuf body, Request request) {
    atHome(
        () -> take(new Held(body, request)),
        () -> {
          body.release();
          request.gone();
        });
  }

  /** Handles a close request. */
  public final void close(Request request) {
    atHome(
        () -> {
          end();
          request.done();
        },
        request::gone);
  }

  /** Called when the connection of a receive request is lost. */
  public final void abandon(Request request) {
    atHome(() -> abandoned(request), () -> {});
  }

  /** Ends the transport because the node stops; from any thread. */
  public final void cut() {
    atHome(this::end, () -> {});
  }

  final void atHome(Runnable work, Runnable otherwise) {
    if (loop.eventLoop().inEventLoop()) {
      work.run();
      return;
    }
    try {
      loop.eventLoop().execute(work);
    } catch (RejectedExecutionException stopped) {
      otherwise.run();
    }
  }

  abstract void abandoned(Request request);

  /** Returns whether the client has had a session; from any thread. */
  public final boolean hasLoggedIn() {
    return hasLoggedIn;
  }

  // Input.

  private void take(Held arrived) {
    if (state == State.OPEN) {
      held.add(arrived);
    } else {
      arrived.refuse();
    }
  }

  private final class HeldRequests implements HeldInput.Reader<Held> {

    @Override
    public void read(Held arrived) {
      if (state == State.OPEN) {
        deliver(arrived);
      } else {
        arrived.refuse();
      }
    }

    @Override
    public void release(Held arrived) {
      arrived.refuse();
    }
  }

  private void deliver(Held arrived) {
    ByteBuf body = arrived.body;
    Connection client = connection;
    @Nullable String wrong = "closed";
    try {
      loop.counters().add(TransportCounter.BYTES_IN, body.readableBytes());
      wrong = client == null ? wrong : deliver(client, body);
    } catch (RuntimeException | VirtualMachineError bug) {
      log.atError().setCause(bug).log("an HTTP transport failed and is closed");
      loop.counters().add(TransportCounter.INTERNAL_ERRORS);
      end();
      wrong = "the transport failed";
    } finally {
      body.release();
    }
    if (wrong == null) {
      arrived.request.done();
    } else {
      arrived.request.refused(wrong);
    }
  }

  /** Passes all messages of a request to the router. Returns an error message, or null. */
  private @Nullable String deliver(Connection client, ByteBuf body) {
    try {
      if (batching == null) {
        return deliver(client, body, body.readerIndex(), body.writerIndex());
      }
      int end = body.writerIndex();
      int start = body.readerIndex();
      @Nullable String wrong;
      do {
        body.setIndex(start, end);
        int length = batching.next(body).readableBytes();
        int next = body.readerIndex();
        int from = protocol.format().isText() ? start : next - length;
        wrong = deliver(client, body, from, from + length);
        start = next;
      } while (start < end && isOpen());
      return wrong;
    } catch (FramingViolation violation) {
      loop.counters().add(TransportCounter.FRAMING_VIOLATIONS);
      String text = "a batch is malformed";
      loop.core().violated(client, new ProtocolViolation(text), System.nanoTime());
      return text;
    }
  }

  /** Passes a message to the router. Returns an error message if it ended the session, or null. */
  private @Nullable String deliver(Connection client, ByteBuf body, int start, int end) {
    loop.counters().add(TransportCounter.FRAMES_IN);
    body.setIndex(start, end);
    Message message;
    try {
      message = serializer.read(body, client.conformance());
    } catch (ProtocolViolation violation) {
      loop.core().violated(client, violation, System.nanoTime());
      return isOpen() ? null : violation.text();
    }
    loop.core().serve(client);
    try {
      loop.core().receive(client, message, System.nanoTime());
    } finally {
      loop.core().serve(null);
    }
    return null;
  }

  // Output.

  /** Returns whether messages are exchanged. False after an ABORT or a close. */
  private boolean isOpen() {
    return state == State.OPEN && !aborted;
  }

  /** Returns whether messages may still be fetched. */
  final boolean isFetchable() {
    return state == State.OPEN || (state == State.CLOSING && !queue.isEmpty());
  }

  final boolean isClosed() {
    return state == State.CLOSED;
  }

  final Subprotocol protocol() {
    return protocol;
  }

  @Override
  public final SendResult send(Message message, @Nullable SharedFrames frames) {
    if (!isOpen() || !loop.slowReceivers().burst.admits(this, message)) {
      return SendResult.CLOSED;
    }
    int kind = frames == null ? SharedKinds.NONE : sharedKind();
    ByteBuf octets;
    try {
      octets =
          frames == null || kind == SharedKinds.NONE
              ? encoded(message)
              : shared(message, frames, kind);
    } catch (UnrepresentableException unrepresentable) {
      return SendResult.UNREPRESENTABLE;
    }
    octets = framed(octets);
    queue.add(octets);
    queued += cost(octets);
    loop.slowReceivers().burst.copied(octets.capacity());
    loop.slowReceivers().note(this, queuedBytes());
    aboveSoft = aboveSoft || queuedBytes() > loop.settings().outboundSoft();
    loop.counters().add(TransportCounter.FRAMES_OUT);
    aborted = message instanceof Abort;
    if (message instanceof Welcome && !hasLoggedIn) {
      hasLoggedIn = true;
      account.loggedIn();
    }
    fetchAtRoundEnd();
    return SendResult.SENT;
  }

  static long cost(ByteBuf octets) {
    return MESSAGE_COST + (long) octets.capacity();
  }

  private int sharedKind() {
    int format = protocol.format().ordinal();
    if (batching == null) {
      return SharedKinds.bare(format);
    }
    // Each client chooses the separator of text batches.
    return protocol.format().isText() ? SharedKinds.NONE : SharedKinds.batched(format);
  }

  /** Copies a shared frame, so that a queue that is not polled does not pin it. */
  private ByteBuf shared(Message message, SharedFrames frames, int kind) {
    ByteBuf frame = frames.get(kind);
    if (frame == null) {
      frame = encoded(message);
      frames.put(kind, frame);
    }
    return exact(frame);
  }

  private ByteBuf exact(ByteBuf octets) {
    int size = octets.readableBytes();
    return newBuffer(size).writeBytes(octets, octets.readerIndex(), size);
  }

  /** Allocates a buffer of exactly this size. */
  final ByteBuf newBuffer(int size) {
    return loop.allocator().directBuffer(size, Math.max(1, size));
  }

  private ByteBuf encoded(Message message) {
    int payload =
        message.payload() instanceof EncodedPayload encoded
            ? encoded.argsLength() + encoded.kwargsLength()
            : 0;
    ByteBuf made = loop.allocator().directBuffer(payload + ENVELOPE);
    try {
      if (batching == null) {
        serializer.write(message, made);
      } else {
        int begun = batching.begin(made);
        serializer.write(message, made);
        batching.end(made, begun);
      }
      if (made.readableBytes() >= made.capacity() / 2) {
        return made.retain();
      }
      return exact(made);
    } finally {
      made.release();
    }
  }

  /**
   * Frames a message for the queue.
   *
   * @param message unshared; ownership passes to this method
   */
  abstract ByteBuf framed(ByteBuf message);

  /** Waits for the end of the round, so that a batch contains all of its messages. */
  private void fetchAtRoundEnd() {
    if (!roundEndAsked && isAwaited()) {
      roundEndAsked = true;
      loop.eventLoop().execute(this::fetchNow);
    }
  }

  private void fetchNow() {
    roundEndAsked = false;
    fetch();
  }

  /** Returns whether a receive request is pending. */
  abstract boolean isAwaited();

  /** Sends queued messages to the pending request, or ends it if no more will come. */
  abstract void fetch();

  /** Takes the next message off the queue, or null. */
  final @Nullable ByteBuf poll() {
    ByteBuf next = queue.poll();
    if (next != null) {
      queued -= cost(next);
    }
    return next;
  }

  /** Puts a message that has not reached the client in front of the queue. */
  final void putBack(ByteBuf octets) {
    queue.addFirst(octets);
    queued += cost(octets);
  }

  final int pending() {
    return queue.size();
  }

  /** Counts messages as in flight, until {@link #arrived}. */
  final void departed(ByteBuf octets, long cost) {
    underWay += cost;
    loop.counters().add(TransportCounter.BYTES_OUT, octets.readableBytes());
    loop.counters().add(TransportCounter.FLUSHES);
  }

  /** Counts messages as no longer in flight. */
  final void arrived(long cost) {
    underWay -= cost;
    if (state != State.CLOSED) {
      loop.slowReceivers().note(this, queuedBytes());
    }
    Connection client = connection;
    if (aboveSoft && queuedBytes() <= loop.settings().outboundSoft() / 2) {
      aboveSoft = false;
      if (client != null && isOpen()) {
        loop.core().writable(client, System.nanoTime());
      }
    }
  }

  /** Returns the bytes in flight: handed to the network, but not known to be sent. */
  final long underWay() {
    return underWay;
  }

  @Override
  public final boolean isWampTransport() {
    return true;
  }

  @Override
  public final long queuedBytes() {
    return queued + underWay;
  }

  /** This queue shares no buffers. */
  @Override
  public final long queuedMemory() {
    return queuedBytes();
  }

  @Override
  public final void tooSlow() {
    Connection client = connection;
    if (client != null && isOpen()) {
      loop.core().overflow(client, System.nanoTime());
    }
    end();
  }

  @Override
  public final void pauseReading() {
    paused = true;
    held.hold();
  }

  @Override
  public final void resumeReading() {
    paused = false;
    if (held.isEmpty()) {
      held.proceed();
    } else {
      // Deferred, so that the router is not re-entered.
      loop.eventLoop().execute(this::deliverHeld);
    }
  }

  private void deliverHeld() {
    if (!paused) {
      held.proceed();
    }
  }

  // Closing.

  @Override
  public final void close(CloseCause cause) {
    if (state == State.OPEN) {
      state = State.CLOSING;
      scheduleIdle();
      // Deferred, so that the router is not re-entered.
      loop.eventLoop()
          .execute(
              () -> {
                leave();
                fetch();
              });
    }
  }

  /** Ends the transport, and discards its queue. */
  final void end() {
    if (state == State.CLOSED) {
      return;
    }
    state = State.CLOSED;
    loop.timers().cancel(this);
    leave();
    ended();
    for (ByteBuf octets = poll(); octets != null; octets = poll()) {
      octets.release();
    }
    loop.slowReceivers().note(this, 0);
    account.close();
    loop.counters().add(TransportCounter.HTTP_TRANSPORTS_CLOSED);
    forget.run();
  }

  /** Called when the transport has ended, to finish the pending receive request. */
  abstract void ended();

  private void leave() {
    Connection client = connection;
    connection = null;
    held.discard();
    if (client != null) {
      loop.core().disconnected(client, System.nanoTime());
    }
  }

  // Timers.

  /** Starts the idle timeout, which ends the transport unless a receive request arrives. */
  final void scheduleIdle() {
    schedule(idleTimeout);
  }

  final void schedule(Duration delay) {
    if (state != State.CLOSED) {
      loop.timers().schedule(this, System.nanoTime() + delay.toNanos());
    }
  }

  @Override
  public final void expired(long nowNanos) {
    if (isAwaited()) {
      silent();
      return;
    }
    if (state == State.OPEN) {
      loop.counters().add(TransportCounter.HTTP_TRANSPORTS_EXPIRED);
    }
    end();
  }

  /** Called when the timer expires while a receive request is pending. */
  abstract void silent();
}
