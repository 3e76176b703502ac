package io.starling.transport.link;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.starling.transport.metrics.TransportCounter;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The memory of one socket, HTTP/2 stream or HTTP transport. A stream's account is a part of its
 * socket's. Closing an account releases everything, and later changes are ignored.
 *
 * <p>A <em>fixed</em> cost is what the connection needs even when it is idle. It is reclaimable
 * only while the connection has no session. All other bytes are always reclaimable. Any charge can
 * close the connection before it returns.
 *
 * <p>Threads: confined to its loop.
 */
public final class ConnectionAccount {

  /** Ignores all charges. */
  static final ConnectionAccount NONE = new ConnectionAccount(null, null, null, () -> {});

  private static final AttributeKey<ConnectionAccount> KEY =
      AttributeKey.valueOf(ConnectionAccount.class, "account");

  /** A request, or a session that is receiving a message, needs no more than this. */
  private static final long ORDINARY_BYTES = 64 << 10;

  /** An amount that its holder replaces as a whole. */
  public final class Charge {
    private long bytes;

    private Charge() {}

    /** Replaces the amount. */
    public void set(long next) {
      long difference = next - bytes;
      bytes = next;
      add(difference);
    }
  }

  private final @Nullable ConnectionAccount parent;
  private final @Nullable SocketAddress peer;
  private final Runnable disconnect;

  /** Null once the account is closed. */
  private @Nullable ConnectionLedger ledger;

  private long fixed;
  private long variable;
  private int sessions;
  private int requests;
  private long lastUse;
  private boolean hasInflater;
  private boolean isPreferred;

  private ConnectionAccount(
      @Nullable ConnectionLedger ledger,
      @Nullable ConnectionAccount parent,
      @Nullable SocketAddress peer,
      Runnable disconnect) {
    this.ledger = ledger;
    this.parent = parent;
    this.peer = peer;
    this.disconnect = disconnect;
    this.lastUse = ledger == null ? 0 : ledger.loop.currentTime();
  }

  static void open(ConnectionLedger ledger, Channel socket, boolean isPreferred) {
    ConnectionAccount account =
        new ConnectionAccount(ledger, null, socket.remoteAddress(), () -> Disconnects.cut(socket));
    account.isPreferred = isPreferred;
    account.attachTo(socket);
  }

  /** Returns a channel's account. If no listener has accepted the channel, charges are ignored. */
  public static ConnectionAccount of(Channel channel) {
    return channel.hasAttr(KEY) ? channel.attr(KEY).get() : NONE;
  }

  /** Opens the account of one of this socket's streams, until the stream closes. */
  public void openStream(Channel stream) {
    new ConnectionAccount(ledger, this, peer, disconnect).attachTo(stream);
  }

  /** Opens an empty account for an HTTP transport, which outlives this connection. */
  ConnectionAccount openTransport(Runnable end) {
    return new ConnectionAccount(ledger, null, peer, end);
  }

  private void attachTo(Channel channel) {
    channel.attr(KEY).set(this);
    var _ = channel.closeFuture().addListener(_ -> close());
    addFixed(ConnectionCosts.CONNECTION);
  }

  /** Adds a fixed cost, or removes it if the number is negative. */
  public void addFixed(long bytes) {
    change(bytes, 0, 0, 0);
  }

  /** Adds reclaimable bytes, or removes them if the number is negative. */
  public void add(long bytes) {
    if (bytes != 0) {
      change(0, bytes, 0, 0);
    }
  }

  /** Returns a reclaimable charge of zero bytes. */
  public Charge newCharge() {
    return new Charge();
  }

  /** Records the connection's own session; once. */
  void loggedIn() {
    change(ConnectionCosts.SESSION, 0, 1, 0);
  }

  /** Changes the number of sessions that the connection carries. */
  public void addSessions(int difference) {
    change(0, 0, difference, 0);
  }

  /** Changes the number of HTTP requests that the node is working on. */
  public void addRequests(int difference) {
    change(0, 0, 0, difference);
  }

  /** Reserves an inflater until the account is closed. Returns false if there is no memory. */
  public boolean reserveInflater() {
    ConnectionLedger open = ledger;
    if (open == null) {
      return true;
    }
    hasInflater = hasInflater || open.memory.reserveInflater();
    if (!hasInflater) {
      open.loop.counters().add(TransportCounter.INFLATERS_REFUSED);
    }
    return hasInflater;
  }

  private void change(long moreFixed, long moreVariable, int moreSessions, int moreRequests) {
    ConnectionLedger open = ledger;
    if (open == null) {
      return;
    }
    long before = reclaimable();
    fixed += moreFixed;
    variable += moreVariable;
    sessions += moreSessions;
    requests += moreRequests;
    long moreReclaimable = reclaimable() - before;
    long moreOfSessions = moreFixed + moreVariable - moreReclaimable;
    if (parent != null) {
      parent.change(moreOfSessions, moreReclaimable, moreSessions, moreRequests);
      return;
    }
    if (moreSessions < 0 || moreRequests < 0) {
      lastUse = open.loop.currentTime();
    }
    if (moreReclaimable != 0 || moreOfSessions != 0) {
      open.changed(this, moreReclaimable, moreOfSessions);
    }
  }

  long reclaimable() {
    return sessions > 0 ? variable : variable + fixed;
  }

  /** Returns whether the connection has a session, or a request that the node is working on. */
  boolean isInUse() {
    return sessions > 0 || requests > 0;
  }

  /** Returns when the connection was opened, or was last in use, in nanoseconds. */
  long lastUse() {
    return lastUse;
  }

  boolean survivesOverrun() {
    return (isInUse() || isPreferred) && isOrdinary();
  }

  boolean isOrdinary() {
    return reclaimable() <= ORDINARY_BYTES;
  }

  @Nullable SocketAddress peer() {
    return peer;
  }

  void evict() {
    close();
    disconnect.run();
  }

  void close() {
    ConnectionLedger open = ledger;
    if (open == null) {
      return;
    }
    change(-fixed, -variable, -sessions, -requests);
    ledger = null;
    if (hasInflater) {
      hasInflater = false;
      open.memory.releaseInflater();
    }
  }
}
