package io.starling.router.session;

import io.netty.buffer.Unpooled;
import io.starling.router.loop.Loop;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.Origin;
import io.starling.router.port.RelayStep;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.BadRequest;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A transport whose session lives on another node, where a {@link RelayedLink} takes its place.
 *
 * <pre>
 *   this node                               the session's node
 *   Link <--> Connection, this --- lane --> RelayedLink <--> Connection --> Session
 * </pre>
 *
 * <p>Threads: belongs to the transport's loop.
 */
final class NodeRelay extends Phase {

  private static final long UNHANDLED_MAX = 1 << 20;

  private final NodeRelays relays;
  private final long number;
  private final Loop loop;
  private final Encoder encoder;
  private final Link transport;
  private final SerializerFormat format;
  private final LocalRealm realm;
  final RemoteNode node;
  private long unhandled;
  private boolean pausedForHome;
  private boolean pausedByHome;
  private boolean isOver;

  NodeRelay(
      NodeRelays relays, long number, Connection connection, LocalRealm realm, RemoteNode node) {
    super(connection);
    this.relays = relays;
    this.number = number;
    this.loop = connection.loop;
    this.encoder = connection.sessions.encoder();
    this.transport = connection.link;
    this.format = Objects.requireNonNull(transport.format());
    this.realm = realm;
    this.node = node;
  }

  // ------------------------------------------------------------------------- from the client

  /** Begins with a HELLO. */
  void begin(Hello hello, Origin origin) {
    tell(
        RelayStep.OPENED,
        format.rawSocketId(),
        transport.messageSizeMax(),
        origin.listener(),
        origin.transport(),
        origin.address(),
        origin.secure());
    receive(hello);
  }

  @Override
  boolean isClosed() {
    return isOver;
  }

  @Override
  void receive(Message message) {
    byte[] bytes = bytes(encoder.encode(message, format, null));
    unhandled += bytes.length;
    if (unhandled > UNHANDLED_MAX && !pausedForHome) {
      pausedForHome = true;
      setReading();
    }
    tell(RelayStep.MESSAGE, bytes);
  }

  static byte[] bytes(EncodedMessage message) {
    byte[] bytes = new byte[message.length()];
    message.writeTo(Unpooled.wrappedBuffer(bytes).clear());
    return bytes;
  }

  @Override
  Conformance conformance() {
    return realm.conformance();
  }

  @Override
  void violated(ProtocolViolation violation) {
    BadRequest request = violation.request();
    if (request == null) {
      tell(RelayStep.VIOLATED, violation.text());
    } else {
      tell(
          RelayStep.VIOLATED,
          violation.text(),
          request.type().code(),
          request.request(),
          request.isAnswered());
    }
  }

  @Override
  void refuse(Uri reason, String text) {
    tell(RelayStep.REFUSED, reason, text);
  }

  @Override
  void fail() {
    tell(RelayStep.FAILED);
  }

  @Override
  void writable() {
    tell(RelayStep.TAKEN, 0, transport.queuedBytes());
  }

  @Override
  void end() {
    isOver = true;
    tell(RelayStep.LOST);
    relays.remove(number);
  }

  private void tell(RelayStep step, @Nullable Object... arguments) {
    if (node.isReachable()) {
      node.sendPaced(loop.index(), new Relayed(number, false, step, Payload.of(arguments)));
    }
  }

  private void setReading() {
    if (pausedForHome || pausedByHome) {
      loop.outputs().pauseReading(transport);
    } else {
      loop.outputs().resumeReading(transport);
    }
  }

  // ------------------------------------------------------------------------ from the session

  /** The session's node says something. */
  void take(RelayStep step, List<@Nullable Object> arguments) {
    switch (step) {
      case MESSAGE -> {
        byte[] bytes = (byte[]) Objects.requireNonNull(arguments.get(1));
        MessageType type = Objects.requireNonNull(MessageType.of(number(arguments, 0)));
        transport.send(new EncodedMessage(type, format, Unpooled.wrappedBuffer(bytes)), null);
        tell(RelayStep.TAKEN, bytes.length, transport.queuedBytes());
      }
      case TAKEN -> {
        unhandled -= number(arguments, 0);
        if (pausedForHome && unhandled <= UNHANDLED_MAX / 2) {
          pausedForHome = false;
          setReading();
        }
      }
      case PAUSED, READING -> {
        pausedByHome = step == RelayStep.PAUSED;
        setReading();
      }
      case LOST -> close(CloseCause.valueOf((String) arguments.getFirst()));
      default -> throw new IllegalStateException("not for a client: " + step);
    }
  }

  private static int number(List<@Nullable Object> arguments, int index) {
    return ((Long) Objects.requireNonNull(arguments.get(index))).intValue();
  }

  /** The session's node has closed the connection, or is gone itself: the client tries again. */
  void close(CloseCause cause) {
    if (!isOver) {
      isOver = true;
      loop.outputs().close(transport, cause);
    }
  }
}
