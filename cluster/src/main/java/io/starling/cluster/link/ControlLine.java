package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.starling.cluster.relay.OnDemandLink;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * The control connection of a link. It can be replaced without reordering messages: each end sends
 * an empty frame before it switches its output, and switches its input when it reads one.
 *
 * <p>Without a replacement, the empty frames close an idle link. Its {@link OnDemandLink} then
 * relays the messages until a connection is attached again.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class ControlLine implements FrameChannel.Owner {

  private static final byte[] LAST = {};

  private final FrameChannel.Owner link;
  private final Runnable moved;
  private volatile FrameChannel connection;
  private @Nullable Certificate acceptor;

  /** Null until the link is up. */
  private @Nullable OnDemandLink<Octets> onDemand;

  private boolean isDetached;

  /** Replaces the connection's writability while messages are relayed; read by any thread. */
  private volatile @Nullable Boolean relayHasRoom;

  /** The replacement connection, during a switch. */
  private @Nullable FrameChannel next;

  /** Whether this end already sends on the replacement. */
  private boolean hasGone;

  /**
   * Wraps a link's first control connection.
   *
   * @param link receives the frames
   * @param moved runs when the connection has been replaced
   */
  ControlLine(FrameChannel connection, FrameChannel.Owner link, Runnable moved) {
    this.connection = connection;
    this.link = link;
    this.moved = moved;
  }

  /** Takes the connection over from the handshake. */
  void begin() {
    connection.setOwner(this);
    connection.trust();
  }

  private FrameChannel output() {
    return hasGone && next != null ? next : connection;
  }

  void send(byte[] greeting) {
    output().send(greeting);
  }

  void send(ControlMessage message) {
    send(List.of(message));
  }

  void send(List<? extends ControlMessage> messages) {
    if (onDemand == null || onDemand.isConnected()) {
      output().send(messages);
    } else {
      for (ControlMessage message : messages) {
        onDemand.send(ControlCodec.encode(message));
      }
      relayHasRoom = onDemand.isWritable();
    }
  }

  boolean isWritable() {
    Boolean hasRoom = relayHasRoom;
    return hasRoom == null ? output().isWritable() : hasRoom;
  }

  /** Returns the local IP address. */
  String ownHost() {
    return connection.ownHost();
  }

  /** Returns the acceptor's certificate. Only the dialer may call this. */
  Certificate acceptor() {
    if (!isDetached) {
      acceptor = acceptorOf(connection);
    }
    return Objects.requireNonNull(acceptor, "only the dialer knows the acceptor's certificate");
  }

  /**
   * Returns whether a later connection may be given the link's ticket. Without a secret, any
   * certificate of the authority admits its holder anyway.
   */
  boolean trusts(FrameChannel later, NodeLink.Home home) {
    return home.hasNoSecret()
        || acceptor().equals(acceptorOf(later))
        || home.isRenewal(acceptor(), acceptorOf(later));
  }

  /** Returns the peer's certificate on a dialled connection. */
  static Certificate acceptorOf(FrameChannel connection) {
    try {
      return LinkTls.acceptorOf(connection.tls());
    } catch (SSLPeerUnverifiedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  void close() {
    connection.close();
    if (next != null) {
      next.close();
    }
  }

  // Idle links.

  /** Lets the link close and reopen its connections from now on. */
  void setOnDemand(OnDemandLink<Octets> link) {
    onDemand = link;
  }

  OnDemandLink<Octets> onDemand() {
    return Objects.requireNonNull(onDemand, "the link is not up");
  }

  /** Returns whether the other node's messages arrive through other nodes. */
  boolean isDetached() {
    return isDetached;
  }

  /** Sends the last frame on this connection. */
  void endOutput() {
    relayHasRoom = true;
    connection.send(LAST);
  }

  /** The dialer ends its output first, and closes the connection when the acceptor has replied. */
  private void detach() {
    if (onDemand == null) {
      throw new WireViolation("expected a control message, found an empty frame");
    }
    boolean isReply = !onDemand.isConnected();
    connection.setOwner(new Over());
    if (isReply) {
      acceptor = acceptorOf(connection);
      connection.close();
    }
    isDetached = true;
    onDemand.inputEnded();
  }

  /** Continues on a reopened connection. */
  void attach(FrameChannel reopened) {
    connection.close();
    connection = reopened;
    isDetached = false;
    relayHasRoom = null;
    begin();
    onDemand().connected();
    link.writable();
  }

  // Replacing the connection.

  /**
   * Sets the replacement connection, without reading from it yet. The newest one wins, because the
   * other end has abandoned the earlier ones.
   */
  void follow(FrameChannel other) {
    FrameChannel older = next;
    next = other;
    other.rest();
    other.setOwner(new Waiting(other));
    if (older != null) {
      older.close();
    }
  }

  /** Switches the output to the replacement. */
  void moveOutput() {
    connection.send(LAST);
    hasGone = true;
  }

  /** Handles an empty frame: switches the input to the replacement, or detaches. */
  private void moveInput() {
    FrameChannel other = next;
    if (other == null) {
      detach();
      return;
    }
    FrameChannel before = connection;
    before.setOwner(new Over());
    if (hasGone) {
      before.close(); // Both ends have switched.
    } else {
      before.send(LAST);
    }
    connection = other;
    next = null;
    hasGone = false;
    begin();
    other.goOn();
    moved.run();
  }

  // From the connection.

  @Override
  public void opened() {
    throw new IllegalStateException("the control connection is already open");
  }

  @Override
  public void frame(ByteBuf in, int index, int length) {
    if (length == 0) {
      moveInput();
    } else {
      link.frame(in, index, length);
    }
  }

  @Override
  public void writable() {
    link.writable();
  }

  @Override
  public void closed(@Nullable Throwable cause) {
    link.closed(cause);
  }

  /** Owns the replacement until the other end switches to it. */
  private final class Waiting implements FrameChannel.Owner {

    private final FrameChannel own;

    Waiting(FrameChannel own) {
      this.own = own;
    }

    @Override
    public void opened() {}

    @Override
    public void frame(ByteBuf in, int index, int length) {
      throw new WireViolation("expected no frame before the connection is ready, found one");
    }

    @Override
    public void writable() {
      link.writable();
    }

    @Override
    public void closed(@Nullable Throwable cause) {
      if (own.equals(next)) {
        next = null;
        if (hasGone) {
          link.closed(cause);
        }
      }
    }
  }

  /** Ignores a replaced connection. */
  private static final class Over implements FrameChannel.Owner {

    @Override
    public void opened() {}

    @Override
    public void frame(ByteBuf in, int index, int length) {}

    @Override
    public void closed(@Nullable Throwable cause) {}
  }
}
