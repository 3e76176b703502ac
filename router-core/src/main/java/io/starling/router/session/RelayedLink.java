package io.starling.router.session;

import io.netty.buffer.Unpooled;
import io.starling.router.loop.Loop;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.RelayStep;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.BadRequest;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.UnrepresentableException;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The link of a local session that was resumed through another node; see {@link NodeRelay}.
 * Messages in transit to the client count as queued. So does the realm's {@link RelayBacklog},
 * while this link has messages in it.
 *
 * <p>Threads: belongs to the loop that receives the other node's messages.
 */
final class RelayedLink implements Link {

  private final RelayOutput output;
  private final Loop loop;
  private final Sessions sessions;
  private final SerializerFormat format;
  private final Serializer serializer;
  private final int messageSizeMax;
  private final Connection connection;

  /** Null before the login. */
  private @Nullable Uri realm;

  private long unsent;
  private long queuedThere;
  private boolean closed;

  /**
   * Creates a link and its connection, which waits for HELLO.
   *
   * @param opened the transport's properties, as the other node has sent them
   */
  RelayedLink(RemoteNode node, long number, Sessions sessions, List<@Nullable Object> opened) {
    this.output = new RelayOutput(sessions.relays(), node, number, true, () -> {});
    this.loop = sessions.loop();
    this.sessions = sessions;
    this.format =
        Objects.requireNonNull(SerializerFormat.ofRawSocketId((int) number(opened.get(0))));
    this.serializer = sessions.encoder().serializer(format);
    this.messageSizeMax = (int) number(opened.get(1));
    this.connection =
        sessions.connect(
            this,
            new Origin(
                String.valueOf(opened.get(2)),
                String.valueOf(opened.get(3)),
                (String) opened.get(4),
                Set.of(),
                Boolean.TRUE.equals(opened.get(5)),
                null,
                Map.of()));
  }

  private static long number(@Nullable Object argument) {
    return (Long) Objects.requireNonNull(argument);
  }

  /** Handles a message from the transport's node. */
  void take(RelayStep step, List<@Nullable Object> arguments) {
    if (closed && step != RelayStep.LOST) {
      return;
    }
    switch (step) {
      case MESSAGE -> {
        byte[] bytes = (byte[]) Objects.requireNonNull(arguments.getFirst());
        receive(bytes);
        output.signal(RelayStep.TAKEN, bytes.length);
      }
      case TAKEN -> {
        unsent -= number(arguments.get(0));
        queuedThere = number(arguments.get(1));
        connection.writable();
      }
      case VIOLATED -> connection.violated(violation(arguments));
      case REFUSED ->
          connection.refuse(
              Uri.of(String.valueOf(arguments.get(0))), String.valueOf(arguments.get(1)));
      case FAILED -> connection.fail();
      case LOST -> lose();
      default -> throw new IllegalStateException("not from a client: " + step);
    }
  }

  private void receive(byte[] bytes) {
    try {
      connection.receive(serializer.read(Unpooled.wrappedBuffer(bytes), connection.conformance()));
    } catch (ProtocolViolation violation) {
      connection.violated(violation);
    }
  }

  private static ProtocolViolation violation(List<@Nullable Object> arguments) {
    String text = String.valueOf(arguments.getFirst());
    return arguments.size() == 1
        ? new ProtocolViolation(text)
        : new ProtocolViolation(
            text,
            ProtocolViolation.NOWHERE,
            new BadRequest(
                Objects.requireNonNull(MessageType.of(number(arguments.get(1)))),
                number(arguments.get(2)),
                Boolean.TRUE.equals(arguments.get(3))));
  }

  /** Called when handling a message from the transport's node has failed. */
  void fail() {
    connection.fail();
  }

  /** Called when the transport or its node is lost. */
  void lose() {
    closed = true;
    output.discard();
    sessions.disconnect(connection);
  }

  // -------------------------------------------------------------------------- to the client

  /**
   * Hangs up if the queue is full. The client then resumes, and learns whether it missed messages.
   */
  private void tell(RelayStep step, @Nullable Object... arguments) {
    if (!output.send(realm, step, arguments)) {
      closed = true;
      output.discard();
      output.signal(RelayStep.LOST, CloseCause.HANG_UP.name());
    }
  }

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    if (closed) {
      return SendResult.CLOSED;
    }
    EncodedMessage encoded;
    try {
      encoded = sessions.encoder().encode(message, format, frames);
    } catch (UnrepresentableException unrepresentable) {
      return SendResult.UNREPRESENTABLE;
    }
    if (encoded.length() > messageSizeMax) {
      return SendResult.TOO_LONG;
    }
    Session session = connection.session();
    if (session != null) {
      realm = session.realm().settings().uri();
    }
    unsent += encoded.length();
    tell(RelayStep.MESSAGE, message.type().code(), encoded.bytes());
    return closed ? SendResult.CLOSED : SendResult.SENT;
  }

  @Override
  public SerializerFormat format() {
    return format;
  }

  @Override
  public int messageSizeMax() {
    return messageSizeMax;
  }

  /** Other sessions' messages can make this one a slow receiver, but not exceed its hard limit. */
  @Override
  public long queuedBytes() {
    long sharedMax = Math.min(loop.limits().outboundSoft() + 1, loop.limits().outboundHard());
    return Math.max(unsent + queuedThere, Math.min(output.realmBacklog(), sharedMax));
  }

  @Override
  public void pauseReading() {
    output.signal(RelayStep.PAUSED);
  }

  @Override
  public void resumeReading() {
    output.signal(RelayStep.READING);
  }

  @Override
  public void close(CloseCause cause) {
    if (!closed) {
      closed = true;
      tell(RelayStep.LOST, cause.name());
    }
  }
}
