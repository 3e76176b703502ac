package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.concurrent.Future;
import io.starling.cluster.link.Greeting.Agreed;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Greeting.LinkWanted;
import io.starling.cluster.link.Greeting.TunnelWanted;
import io.starling.cluster.link.Handshake.Connection;
import io.starling.cluster.link.Handshake.Outcome;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A connection whose peer is not identified yet. It can become a new link, another connection of an
 * existing link, or be refused.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class PendingConnection implements FrameChannel.Owner, Handshake.Judge {

  /** The node that the connection belongs to. */
  interface Home {

    /** Returns this node's introduction. */
    Hello self(PendingConnection pendingConnection);

    List<byte[]> secrets();

    /** Returns how long the next step of a handshake may take. */
    long timeoutNanos();

    /** Called when a step has taken longer than its limit; {@link #ended} follows. */
    void timedOut(PendingConnection pendingConnection, long limitNanos);

    /** Returns why to stop after a dialled node's introduction; null to continue. */
    @Nullable Refusal greet(PendingConnection pendingConnection, Hello peer);

    /** Returns why to refuse an authenticated node; null to link. */
    @Nullable Refusal admit(PendingConnection pendingConnection, Hello peer);

    /** Returns this node's terms for the link. */
    Agreed terms(PendingConnection pendingConnection, Hello peer);

    /** Called when the handshake has succeeded. This becomes the link's control connection. */
    void agreed(PendingConnection pendingConnection, Outcome.Linked link);

    /** Called when the peer presents a link's ticket, which is not checked yet. */
    void laneOpened(PendingConnection pendingConnection, LaneOpened lane);

    /** Called when the other node asks this one to reopen a link's connections. */
    void linkWanted(PendingConnection pendingConnection, LinkWanted link);

    /** Called when the peer requests a tunnel to another node. */
    void tunnelWanted(PendingConnection pendingConnection, TunnelWanted tunnel);

    /** Called when the connection has failed or was refused. */
    void ended(PendingConnection pendingConnection, Outcome.Ended how);
  }

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int RANDOM_BYTES = 32;

  private final Home home;
  private final Side side;
  private final InetSocketAddress remote;
  private final NodePath nodePath;
  private @Nullable FrameChannel connection;
  private @Nullable Future<?> timeout;
  private @Nullable Handshake handshake;
  private @Nullable Hello introduced;
  private @Nullable Hello peer;
  private long limitNanos;
  private boolean counted;
  private boolean over;

  /**
   * Creates the owner of a connection; {@link #begin} follows.
   *
   * @param remote the peer's address
   * @param nodePath the path to it
   */
  PendingConnection(Home home, Side side, InetSocketAddress remote, NodePath nodePath) {
    this.home = home;
    this.side = side;
    this.remote = remote;
    this.nodePath = nodePath;
  }

  /** Starts the timeout for a connection that is open or opening. */
  void begin(FrameChannel begun) {
    connection = begun;
    awaitNextStep();
  }

  /** Restarts the time limit. A handshake has a fixed number of steps, so it stays bounded. */
  private void awaitNextStep() {
    cancelTimeout();
    FrameChannel open = connection();
    limitNanos = home.timeoutNanos();
    timeout =
        open.eventLoop()
            .schedule(() -> open.fail(new TimeoutException()), limitNanos, TimeUnit.NANOSECONDS);
  }

  private void cancelTimeout() {
    if (timeout != null) {
      timeout.cancel(false);
    }
  }

  Side side() {
    return side;
  }

  InetSocketAddress remote() {
    return remote;
  }

  /** Returns this node's introduction, once the handshake has begun. */
  Hello introduced() {
    return Objects.requireNonNull(introduced);
  }

  /** Returns who the other end claims to be; null until it has introduced itself. */
  @Nullable Hello peer() {
    return peer;
  }

  NodePath way() {
    return nodePath;
  }

  /** Returns whether the {@link Admission} tracks this handshake, and must be told of its end. */
  boolean isCounted() {
    return counted;
  }

  String host() {
    return Endpoint.of(remote).host();
  }

  /** Returns the other node's address: the advertised one, or else the observed one. */
  Endpoint address(Hello hello) {
    return side == Side.DIALER && hello.advertised() == null
        ? Endpoint.of(remote)
        : hello.address(host());
  }

  /** Returns the peer's cluster address; null if an incoming peer has not introduced itself. */
  @Nullable Endpoint where(@Nullable Hello hello) {
    if (side == Side.DIALER) {
      return Endpoint.of(remote);
    }
    return hello == null ? null : new Endpoint(host(), hello.port());
  }

  FrameChannel connection() {
    if (connection == null) {
      throw new IllegalStateException("the handshake has not started");
    }
    return connection;
  }

  /** Returns cryptographically random bytes. */
  static Octets random() {
    return Octets.random(RANDOM_BYTES, RANDOM);
  }

  // From the connection.

  /** A connection that was dialled during a partition can open just before its time limit. */
  @Override
  public void connected() {
    if (side == Side.DIALER) {
      awaitNextStep();
    }
  }

  @Override
  public void opened() {
    awaitNextStep();
    Octets exporter = LinkTls.exporter(side, connection().tls());
    if (exporter == null) {
      return; // A data connection, which presents a ticket instead.
    }
    introduced = home.self(this);
    Handshake begun =
        new Handshake(
            new Connection(side, host(), exporter, random()),
            introduced,
            home.secrets(),
            this,
            connection()::send);
    handshake = begun;
    begun.begin();
  }

  @Override
  public void frame(ByteBuf in, int index, int length) {
    if (over) {
      return;
    }
    byte[] greeting = ByteBufUtil.getBytes(in, index, length);
    if (side == Side.ACCEPTOR && peer == null && isForSomebodyElse(GreetingCodec.read(greeting))) {
      return;
    }
    Handshake present = handshake;
    if (present == null) {
      throw new WireViolation("expected a data connection, found another greeting");
    }
    present.take(greeting);
    peer = present.peer();
    switch (present.outcome()) {
      case null -> awaitNextStep();
      case Outcome.Linked link -> {
        end();
        home.agreed(this, link);
      }
      case Outcome.Ended how -> {
        end();
        home.ended(this, how);
        connection().close();
      }
    }
  }

  private boolean isForSomebodyElse(Greeting greeting) {
    switch (greeting) {
      case LaneOpened lane -> {
        end();
        home.laneOpened(this, lane);
      }
      case LinkWanted link -> {
        end();
        home.linkWanted(this, link);
      }
      case TunnelWanted tunnel -> {
        end();
        home.tunnelWanted(this, tunnel);
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  @Override
  public void closed(@Nullable Throwable cause) {
    if (!over) {
      end();
      if (cause instanceof TimeoutException || cause instanceof SslHandshakeTimeoutException) {
        home.timedOut(this, limitNanos);
      }
      home.ended(this, new Outcome.Ended(refusal(cause), peer, false));
    }
  }

  /** A node that closes after its introduction needs no link, which is not an error. */
  private Refusal refusal(@Nullable Throwable failure) {
    Throwable cause = failure instanceof ClosedChannelException ? null : failure;
    if (cause == null && (peer != null || side == Side.DIALER)) {
      return Refusal.later();
    }
    String where = side == Side.DIALER ? host() + ':' + remote.getPort() : host();
    return Refusal.failed(where, cause, side == Side.DIALER ? 0 : home.self(this).port());
  }

  private void end() {
    over = true;
    cancelTimeout();
  }

  // For the handshake.

  @Override
  public @Nullable Refusal greet(Hello hello) {
    Refusal refusal = home.greet(this, hello);
    counted = refusal == null;
    return refusal;
  }

  @Override
  public @Nullable Refusal admit(Hello hello) {
    Refusal refusal = home.admit(this, hello);
    counted |= refusal == null;
    return refusal;
  }

  @Override
  public Agreed terms(Hello hello) {
    return home.terms(this, hello);
  }
}
