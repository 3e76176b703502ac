package io.starling.router.session;

import io.netty.buffer.Unpooled;
import io.starling.router.loop.Loop;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.RelayStep;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.BadRequest;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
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
 * <p>Until the session's node has sent WELCOME, the client has not logged in: only its HELLO is
 * relayed, and its connection keeps the limits of that state.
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
  private final RelayOutput output;
  private long unhandled;
  private boolean isWelcomed;
  private boolean isPaused;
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
    this.output = new RelayOutput(relays, node, number, false, this::setReading);
  }

  // ------------------------------------------------------------------------- from the client

  /** Opens the relay on the session's node, and forwards the HELLO. */
  void begin(Hello hello, Origin origin) {
    tell(
        RelayStep.OPENED,
        format.rawSocketId(),
        transport.messageSizeMax(),
        origin.listener(),
        origin.transport(),
        origin.address(),
        origin.secure());
    forward(hello);
  }

  @Override
  boolean isClosed() {
    return isOver;
  }

  @Override
  boolean isJoining() {
    return !isWelcomed;
  }

  @Override
  void receive(Message message) {
    if (isWelcomed) {
      forward(message);
    } else if (message instanceof Abort) {
      connection.close(CloseCause.PEER_ABORT);
    } else {
      connection.violate("expected no message before WELCOME, found " + message.type());
    }
  }

  private void forward(Message message) {
    byte[] bytes = encoder.encode(message, format, null).bytes();
    unhandled += bytes.length;
    pausedForHome |= unhandled > UNHANDLED_MAX;
    tell(RelayStep.MESSAGE, bytes);
  }

  @Override
  Conformance conformance() {
    return realm.conformance();
  }

  @Override
  void violated(ProtocolViolation violation) {
    BadRequest request = violation.request();
    if (!isWelcomed) {
      super.violated(violation);
    } else if (request == null) {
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
    if (isWelcomed) {
      tell(RelayStep.REFUSED, reason, text);
    } else {
      super.refuse(reason, text);
    }
  }

  @Override
  void fail() {
    tell(RelayStep.FAILED);
  }

  @Override
  void writable() {
    output.signal(RelayStep.TAKEN, 0, transport.queuedBytes());
  }

  @Override
  void end() {
    isOver = true;
    if (!isWelcomed || !output.isWaiting() || !output.send(realmUri(), RelayStep.LOST)) {
      output.discard();
      output.signal(RelayStep.LOST);
    }
    relays.remove(number);
  }

  /** Hangs up if the queue is full. The client then resumes, and resends what was lost. */
  private void tell(RelayStep step, @Nullable Object... arguments) {
    if (!isOver && !output.send(realmUri(), step, arguments)) {
      close(CloseCause.HANG_UP);
    }
    setReading();
  }

  private Uri realmUri() {
    return realm.settings().uri();
  }

  private void setReading() {
    boolean mustPause = pausedForHome || pausedByHome || output.isWaiting();
    if (isOver || mustPause == isPaused) {
      return;
    }
    isPaused = mustPause;
    if (isPaused) {
      loop.outputs().pauseReading(transport);
    } else {
      loop.outputs().resumeReading(transport);
    }
  }

  // ------------------------------------------------------------------------ from the session

  /** Handles a message from the session's node. */
  void take(RelayStep step, List<@Nullable Object> arguments) {
    switch (step) {
      case MESSAGE -> {
        byte[] bytes = (byte[]) Objects.requireNonNull(arguments.get(1));
        MessageType type = Objects.requireNonNull(MessageType.of(number(arguments, 0)));
        isWelcomed |= type == MessageType.WELCOME;
        transport.send(new EncodedMessage(type, format, Unpooled.wrappedBuffer(bytes)), null);
        output.signal(RelayStep.TAKEN, bytes.length, transport.queuedBytes());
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

  /** Closes the transport, because the session's node has closed the relay or is unreachable. */
  void close(CloseCause cause) {
    if (!isOver) {
      isOver = true;
      output.discard();
      loop.outputs().close(transport, cause);
    }
  }
}
