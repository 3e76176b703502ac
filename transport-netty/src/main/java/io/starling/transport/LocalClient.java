package io.starling.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.PageGate;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.router.session.SessionHandle;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.UnrepresentableException;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An in-process client, for features that serve another protocol than WAMP. The router treats it
 * like any other client: it must send HELLO and authenticate, and permissions and limits apply. Its
 * messages are encoded once, so that size limits apply too.
 *
 * <pre>{@code
 * LocalClient client = transport.connect(origin, receiver);
 * client.execute(() -> client.send(new Hello(...)));
 * }</pre>
 *
 * <p>Threads: confined to one event loop, which also calls the receiver. {@link #execute} and
 * {@link #schedule} are safe from any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Scheduled tasks check the state themselves.
public final class LocalClient {

  /** Receives the router's messages, on the loop. */
  public interface Receiver {

    /**
     * Handles a message.
     *
     * @param message its payload is valid only during the call
     */
    void received(Message message);

    /** Estimates the bytes queued here. A long queue pauses the router's reading from disk. */
    default long queuedBytes() {
      return 0;
    }

    /** See {@link Link#skippedEvent}. It is called inside the router, and must not send. */
    default void skippedEvent(Uri topic) {}

    /** See {@link Link#wantsReceiverLists}. */
    default boolean wantsReceiverLists() {
      return false;
    }

    /** See {@link Link#pageGate}. */
    default @Nullable PageGate pageGate() {
      return null;
    }

    /**
     * Called when the router has closed the connection; called at most once, also after a
     * disconnect.
     */
    void closed();
  }

  /**
   * A message that waits for delivery to the router.
   *
   * @param buffer holds its payload
   */
  private record Outgoing(Message message, ByteBuf buffer) {}

  private final NettyLoop loop;
  private final Receiver receiver;
  private final Serializer serializer;

  private final Deque<Outgoing> outbox = new ArrayDeque<>(2);

  private @Nullable Connection connection;
  private boolean isWoken;
  private boolean paused;
  private boolean closed;

  private LocalClient(NettyLoop loop, Receiver receiver) {
    this.loop = loop;
    this.receiver = receiver;
    this.serializer = loop.serializer(SerializerFormat.JSON);
  }

  /** Connects on a loop. The connection exists before any later task runs. */
  static LocalClient connect(NettyLoop loop, Origin origin, Receiver receiver) {
    LocalClient client = new LocalClient(loop, receiver);
    client.execute(
        () -> client.connection = loop.core().connect(client.new LocalLink(), origin, now()));
    return client;
  }

  private static long now() {
    return System.nanoTime();
  }

  /**
   * Encodes a payload in advance, on any thread, so that a large one does not delay the loop's
   * other clients.
   *
   * @throws IllegalArgumentException if the payload cannot be serialized
   */
  public static Payload encoded(Payload payload) {
    // CBOR can represent all JSON values, and does not escape long strings.
    Serializer serializer = new Serializers().of(SerializerFormat.CBOR);
    Message message = new Result(1, ResultDetails.DEFAULT, payload);
    return encoded(message, serializer, Unpooled.buffer()).message.payload();
  }

  /** Returns the router's side of the session, or null if there is no session. */
  public @Nullable SessionHandle handle() {
    return connection == null ? null : loop.core().handle(connection);
  }

  public EventLoop eventLoop() {
    return loop.eventLoop();
  }

  /**
   * Runs a task on the loop. Safe from any thread.
   *
   * @throws java.util.concurrent.RejectedExecutionException when the node has stopped
   */
  public void execute(Runnable work) {
    loop.eventLoop().execute(work);
  }

  /**
   * Runs a task on the loop after a delay. Safe from any thread.
   *
   * @throws java.util.concurrent.RejectedExecutionException when the node has stopped
   */
  public void schedule(Duration delay, Runnable work) {
    loop.eventLoop().schedule(work, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Queues a message, which reaches the router after the loop's current task. Any code on the loop
   * can therefore call this, and no reply arrives before it returns. A closed connection drops the
   * message.
   *
   * @param message encoded at once, unless its arguments were {@link #encoded} before
   * @throws IllegalArgumentException if it cannot be serialized, for example a value that JSON
   *     cannot express, or lists nested too deeply; nothing is sent
   */
  public void send(Message message) {
    assert loop.checkThread();
    if (closed) {
      return;
    }
    outbox.add(
        message.payload() instanceof EncodedPayload encoded
            ? new Outgoing(message, encoded.buffer().retain())
            : encoded(message, serializer, loop.newBuffer(256)));
    if (!isWoken && !paused) {
      isWoken = true;
      execute(this::deliver);
    }
  }

  private static Outgoing encoded(Message message, Serializer serializer, ByteBuf frame) {
    try {
      serializer.write(message, frame);
      return new Outgoing(serializer.read(frame), frame);
    } catch (UnrepresentableException | ProtocolViolation impossible) {
      frame.release();
      throw new IllegalArgumentException(impossible.getMessage(), impossible);
    } catch (RuntimeException unsound) {
      frame.release();
      throw unsound;
    }
  }

  private void deliver() {
    isWoken = false;
    Connection present = connection;
    while (present != null && !closed && !paused && !outbox.isEmpty()) {
      Outgoing next = outbox.remove();
      try {
        loop.core().serve(present);
        loop.core().receive(present, next.message, now());
      } finally {
        loop.core().serve(null);
        next.buffer.release();
      }
    }
  }

  /**
   * Closes the connection without a GOODBYE. Messages that wait while the router has paused reading
   * are dropped. Idempotent.
   */
  public void disconnect() {
    execute(this::end);
  }

  private void end() {
    closed = true;
    outbox.forEach(unsent -> unsent.buffer.release());
    outbox.clear();
    Connection present = connection;
    if (present != null) {
      connection = null;
      loop.core().disconnected(present, now());
      receiver.closed();
    }
  }

  /** The router's side of the connection. */
  private final class LocalLink implements Link {

    @Override
    public SendResult send(Message message, @Nullable SharedFrames frames) {
      if (closed) {
        return SendResult.CLOSED;
      }
      receiver.received(message);
      return SendResult.SENT;
    }

    @Override
    public long queuedBytes() {
      return receiver.queuedBytes();
    }

    @Override
    public @Nullable PageGate pageGate() {
      return receiver.pageGate();
    }

    @Override
    public void skippedEvent(Uri topic) {
      receiver.skippedEvent(topic);
    }

    @Override
    public boolean wantsReceiverLists() {
      return receiver.wantsReceiverLists();
    }

    /** A slow receiver only throttles reading from disk. It still gets calls and live events. */
    @Override
    public boolean isAbove(long queued) {
      return false;
    }

    @Override
    public boolean isInsideNode() {
      return true;
    }

    @Override
    public void pauseReading() {
      paused = true;
    }

    @Override
    public void resumeReading() {
      paused = false;
      isWoken = true;
      execute(LocalClient.this::deliver);
    }

    @Override
    public void close(CloseCause cause) {
      closed = true;
      execute(LocalClient.this::end);
    }
  }
}
