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
 * A connection of which is not known yet who is at the other end: a node, another connection of a
 * link that is there, or somebody who is wrong here.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class PendingConnection implements FrameChannel.Owner, Handshake.Judge {

  /** The node that the connection belongs to. */
  interface Home {

    /** Returns what this node says to the other one. */
    Hello self(PendingConnection pendingConnection);

    List<byte[]> secrets();

    /** Returns how long the next step of a handshake may take. */
    long timeoutNanos();

    /** Called when a step has taken longer than its limit; {@link #ended} follows. */
    void timedOut(PendingConnection pendingConnection, long limitNanos);

    /** Returns why not to go on with a node that was dialled; null to go on. */
    @Nullable Refusal greet(PendingConnection pendingConnection, Hello peer);

    /** Returns why not to link to a node that has proven itself; null to link. */
    @Nullable Refusal admit(PendingConnection pendingConnection, Hello peer);

    /** Returns what this node says when it agrees. */
    Agreed terms(PendingConnection pendingConnection, Hello peer);

    /** Called when both nodes agree to a link, whose control connection this is. */
    void agreed(PendingConnection pendingConnection, Outcome.Linked link);

    /** Called when this is a data connection of a link, if the ticket is good. */
    void laneOpened(PendingConnection pendingConnection, LaneOpened lane);

    /** Called when the other node asks this one to reopen a link's connections. */
    void linkWanted(PendingConnection pendingConnection, LinkWanted link);

    /** Called when this connection is to lead to another node. */
    void tunnelWanted(PendingConnection pendingConnection, TunnelWanted tunnel);

    /** It has come to nothing. */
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
   * Makes the owner of a connection; {@link #begin} follows.
   *
   * @param remote the other end
   * @param nodePath how it is reached
   */
  PendingConnection(Home home, Side side, InetSocketAddress remote, NodePath nodePath) {
    this.home = home;
    this.side = side;
    this.remote = remote;
    this.nodePath = nodePath;
  }

  /** The connection is there or on its way: it has a time limit from now on. */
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

  /** Returns what this node has said of itself, once the handshake has begun. */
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

  /** Returns whether the {@link Admission} counts on it, and has to be told when it is over. */
  boolean isCounted() {
    return counted;
  }

  /** Returns the other end's host, as it is written. */
  String host() {
    return Endpoint.of(remote).host();
  }

  /** Returns where the other node is reached: what it says, or else where it was found. */
  Endpoint address(Hello hello) {
    return side == Side.DIALER && hello.advertised() == null
        ? Endpoint.of(remote)
        : hello.address(host());
  }

  /** Returns where a node is that this concerns; null for a stranger. */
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

  /** Bytes that nobody can guess. */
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
      return; // A data connection, which shows its ticket.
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

  /** A node that introduces itself and goes has found that nothing is to be done. */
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
