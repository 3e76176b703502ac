package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.serializer.UnrepresentableException;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Relays a transport to a session on another loop. The client's messages are posted to a second
 * connection on that home loop. This object is that connection's link, and posts its output back.
 *
 * <pre>
 *   transport's loop                           home loop of the session
 *   Link <--> Connection ---------- mail --> Connection --> Session
 *     ^                                            |
 *     +------------------- mail -------------- this as a Link
 * </pre>
 *
 * <p>Reading pauses while the client sends faster than the home loop works. Messages in transit to
 * the client count as queued.
 *
 * <p>Threads: each method belongs to one of the two loops and says to which.
 */
final class LoopRelay extends Phase implements Link {

  private static final long UNHANDLED_MAX = 1 << 20;
  private static final long MESSAGE_BYTES = 64;

  private final Loop transportLoop;
  private final Link transport;
  private final Sessions home;
  private final LocalRealm realm;
  private final Loop homeLoop;
  private final @Nullable SerializerFormat format;

  /** Bytes of client messages in transit to the home loop. */
  private final AtomicLong unhandled = new AtomicLong();

  /** Bytes of messages in transit to the transport's loop. */
  private final AtomicLong unsent = new AtomicLong();

  /** The transport's queued bytes, as last read by its loop. */
  private volatile long queuedAtTransport;

  // Confined to the transport's loop.
  private boolean pausedForHome;
  private boolean pausedByHome;
  private boolean isOver;

  // Confined to the home loop.
  private @Nullable Connection atHome;
  private boolean closed;

  /** Must be called on the transport's loop. */
  LoopRelay(Connection arrival, Sessions home, LocalRealm realm) {
    super(arrival);
    this.transportLoop = arrival.loop;
    this.transport = arrival.link;
    this.home = home;
    this.realm = realm;
    this.homeLoop = home.loop();
    this.format = transport.format();
  }

  // ----------------------------------------------------------------- on the transport's loop

  /** Opens the connection on the home loop, and passes it the HELLO. */
  void begin(Hello hello) {
    toHome(
        () -> {
          Connection begun = home.connect(this, connection.origin());
          atHome = begun;
          begun.receive(hello);
        });
  }

  @Override
  boolean isClosed() {
    return isOver;
  }

  @Override
  void receive(Message message) {
    long bytes = MESSAGE_BYTES + message.payload().size();
    if (unhandled.addAndGet(bytes) > UNHANDLED_MAX && !pausedForHome) {
      pausedForHome = true;
      setReading();
    }
    message.payload().retain();
    transportLoop.post(homeLoop, new Inbound(this, message, bytes), 0);
  }

  @Override
  Conformance conformance() {
    return realm.conformance();
  }

  @Override
  void violated(ProtocolViolation violation) {
    toHome(() -> present().violated(violation));
  }

  @Override
  void refuse(Uri reason, String text) {
    toHome(() -> present().refuse(reason, text));
  }

  @Override
  void fail() {
    toHome(() -> present().fail());
  }

  @Override
  void writable() {
    queuedAtTransport = transport.queuedBytes();
    toHome(() -> present().writable());
  }

  @Override
  void end() {
    toHome(
        () -> {
          closed = true;
          home.disconnect(present());
        });
  }

  private void toHome(Mail mail) {
    transportLoop.post(homeLoop, mail, 0);
  }

  private void setReading() {
    if (pausedForHome || pausedByHome) {
      transportLoop.outputs().pauseReading(transport);
    } else {
      transportLoop.outputs().resumeReading(transport);
    }
  }

  // ------------------------------------------------------------------------ on the home loop

  private Connection present() {
    Connection begun = atHome;
    if (begun == null) {
      throw new IllegalStateException("a relay begins with HELLO");
    }
    return begun;
  }

  private void handled(long bytes) {
    long left = unhandled.addAndGet(-bytes);
    if (left <= UNHANDLED_MAX / 2 && left + bytes > UNHANDLED_MAX / 2) {
      toTransport(
          () -> {
            pausedForHome = false;
            setReading();
          });
    }
  }

  private void toTransport(Mail mail) {
    homeLoop.post(transportLoop, mail, 0);
  }

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    SerializerFormat known = format;
    if (closed || known == null) {
      return SendResult.CLOSED;
    }
    EncodedMessage encoded;
    try {
      encoded = home.encoder().encode(message, known, frames);
    } catch (UnrepresentableException unrepresentable) {
      return SendResult.UNREPRESENTABLE;
    }
    if (encoded.length() > messageSizeMax()) {
      return SendResult.TOO_LONG;
    }
    unsent.addAndGet(encoded.length());
    toTransport(
        () -> {
          transport.send(encoded, null);
          queuedAtTransport = transport.queuedBytes();
          unsent.addAndGet(-encoded.length());
        });
    return SendResult.SENT;
  }

  @Override
  public @Nullable SerializerFormat format() {
    return format;
  }

  @Override
  public int messageSizeMax() {
    return transport.messageSizeMax();
  }

  @Override
  public long queuedBytes() {
    return unsent.get() + queuedAtTransport;
  }

  @Override
  public void pauseReading() {
    toTransport(() -> setPausedByHome(true));
  }

  @Override
  public void resumeReading() {
    toTransport(() -> setPausedByHome(false));
  }

  private void setPausedByHome(boolean paused) {
    pausedByHome = paused;
    setReading();
  }

  @Override
  public void close(CloseCause cause) {
    if (!closed) {
      closed = true;
      toTransport(
          () -> {
            isOver = true;
            transportLoop.outputs().close(transport, cause);
          });
    }
  }

  /** A message in transit to the home loop. It holds a reference to its payload. */
  private record Inbound(LoopRelay relay, Message message, long bytes) implements Mail {

    @Override
    public void deliver() {
      try {
        relay.present().receive(message);
      } finally {
        relay.handled(bytes);
      }
    }

    @Override
    public void failed() {
      relay.present().fail();
    }

    @Override
    public void discard() {
      message.payload().release();
    }
  }
}
