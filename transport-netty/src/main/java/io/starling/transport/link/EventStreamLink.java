package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.ByteProcessor;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.framing.Subprotocol;
import io.starling.wamp.message.SerializerFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A client that receives its messages as a stream of server-sent events (HTML, section 9.2), each
 * an event {@code wamp} with a number as its id.
 *
 * <pre>
 *   id: 7
 *   event: wamp
 *   data: [36,5512315355,4429313566,{},["a"]]
 * </pre>
 *
 * <p>If the stream breaks, the client opens another, which replaces it. The new stream resumes
 * after the client's last event id, from a buffer of recently sent events. Without an id, it starts
 * with the unsent events. If a needed event has left the buffer, the session ends.
 *
 * <p>Threads: as {@link HttpLink}.
 */
public final class EventStreamLink extends HttpLink {

  /** A request for the event stream. */
  public interface Listener extends Request {

    /** Responds that events after the client's last one are no longer available. */
    void lost();

    void begin();

    /** Sends events to the client. */
    void events(ByteBuf events, Delivery delivery);

    void end();

    /** Aborts the connection. */
    void cut();
  }

  /** The client has sent no last event id. */
  public static final long NONE = -1;

  /** Sending pauses while this many bytes are in flight. */
  private static final long WINDOW = 64 << 10;

  private static final ByteProcessor NO_LINE_END = b -> b != '\n' && b != '\r';
  private static final byte[] PREFIX = ascii("\nevent: wamp\ndata: ");
  private static final byte[] SUFFIX = ascii("\n\n");
  private static final byte[] KEEP_ALIVE = ascii(":\n\n");
  private static final byte[] TERMINATED =
      ascii("event: transport_error\ndata: {\"error\":\"session_terminated\"}\n\n");

  private final Duration keepAlive;
  private final long replayBytes;
  private final Deque<ByteBuf> sent = new ArrayDeque<>(4);
  private long sentBytes;

  /** The ids of the last event that was queued, and of the last that was sent. */
  private long lastQueued;

  private long lastSent;
  private @Nullable Listener listener;
  private boolean progress;

  /**
   * Creates the link of a new transport. Call {@link #begin} next.
   *
   * @param keepAlive the idle time after which a comment is sent
   * @param idleTimeout how long the client may have no open stream
   * @param replayBytes the bytes of sent events that are kept for replay
   * @param forget called once when the transport has ended
   */
  public EventStreamLink(
      NettyLoop loop, Duration keepAlive, Duration idleTimeout, long replayBytes, Runnable forget) {
    super(loop, new Subprotocol(SerializerFormat.JSON, false), idleTimeout, forget);
    this.keepAlive = keepAlive;
    this.replayBytes = replayBytes;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  String name() {
    return "sse";
  }

  /**
   * The client opens a stream.
   *
   * @param after the last event that it has received, or {@link #NONE}
   */
  public void receive(Listener request, long after) {
    atHome(() -> attach(request, after), request::gone);
  }

  private void attach(Listener request, long after) {
    if (isClosed()) {
      request.gone();
      return;
    }
    if (!rewind(after)) {
      loop.counters().add(TransportCounter.HTTP_TRANSPORT_REQUESTS_REFUSED);
      request.lost();
      end();
      return;
    }
    if (!isFetchable()) {
      request.gone();
      end();
      return;
    }
    Listener earlier = listener;
    if (earlier != null) {
      earlier.cut();
    }
    listener = request;
    progress = true;
    schedule(keepAlive);
    request.begin();
    // The id lets a client resume even if the stream breaks before the first event.
    write(request, Unpooled.wrappedBuffer(ascii("retry: 1000\nid: " + lastSent + "\n\n")));
    fetch();
  }

  /** Requeues the events that were sent after this id. Returns false if they are not all kept. */
  private boolean rewind(long after) {
    if (after == NONE) {
      return true;
    }
    long missing = lastSent - after;
    if (missing < 0 || missing > sent.size()) {
      return false;
    }
    for (; missing > 0; missing--) {
      ByteBuf event = sent.removeLast();
      sentBytes -= cost(event);
      lastSent--;
      putBack(event);
    }
    return true;
  }

  @Override
  void abandoned(Request request) {
    if (request.equals(listener)) {
      listener = null;
      scheduleIdle();
    }
  }

  /** In valid JSON, a line break is only white space. It is replaced, or it would end the event. */
  @Override
  ByteBuf framed(ByteBuf message) {
    byte[] id = ascii("id: " + ++lastQueued);
    int size = message.readableBytes();
    ByteBuf event = newBuffer(id.length + PREFIX.length + size + SUFFIX.length);
    event.writeBytes(id).writeBytes(PREFIX);
    int start = event.writerIndex();
    event.writeBytes(message);
    message.release();
    int from = start;
    for (int at; (at = event.forEachByte(from, start + size - from, NO_LINE_END)) >= 0; ) {
      event.setByte(at, ' ');
      from = at + 1;
    }
    return event.writeBytes(SUFFIX);
  }

  @Override
  boolean isAwaited() {
    return listener != null;
  }

  @Override
  void fetch() {
    Listener present = listener;
    if (present == null) {
      return;
    }
    while (pending() > 0 && underWay() < WINDOW) {
      write(present, taken());
    }
    if (!isFetchable()) {
      end();
    }
  }

  /** Takes about one window of pending events. */
  private ByteBuf taken() {
    CompositeByteBuf events = loop.allocator().compositeDirectBuffer(Math.max(2, pending()));
    for (ByteBuf event = poll(); event != null; event = room(events) ? poll() : null) {
      events.addComponent(true, event.retainedDuplicate());
      keep(event);
    }
    return events;
  }

  private static boolean room(ByteBuf events) {
    return events.readableBytes() < WINDOW;
  }

  private void keep(ByteBuf event) {
    lastSent++;
    sent.add(event);
    sentBytes += cost(event);
    while (sentBytes > replayBytes) {
      ByteBuf oldest = sent.remove();
      sentBytes -= cost(oldest);
      oldest.release();
    }
  }

  private void write(Listener present, ByteBuf events) {
    int cost = events.readableBytes();
    departed(events, cost);
    schedule(keepAlive);
    present.events(events, fate -> atHome(() -> written(present, cost, fate), () -> {}));
  }

  /** Lost events stay in the replay buffer, and are resent when the client asks for them. */
  private void written(Listener to, long cost, Fate fate) {
    arrived(cost);
    if (fate == Fate.SENT) {
      progress = true;
    } else {
      abandoned(to);
    }
    // Also resumes a stream that has replaced this one.
    fetch();
  }

  /** Sends a keep-alive, or aborts a stream that the client is not reading. */
  @Override
  void silent() {
    Listener present = listener;
    if (present == null) {
      return;
    }
    if (underWay() > 0 && !progress) {
      listener = null;
      scheduleIdle();
      present.cut();
      return;
    }
    progress = false;
    write(present, Unpooled.wrappedBuffer(KEEP_ALIVE));
  }

  @Override
  void ended() {
    Listener present = listener;
    listener = null;
    if (present != null) {
      present.events(Unpooled.wrappedBuffer(TERMINATED), _ -> {});
      present.end();
    }
    for (ByteBuf event = sent.poll(); event != null; event = sent.poll()) {
      event.release();
    }
  }
}
