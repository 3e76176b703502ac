package io.starling.transport.link;

import io.netty.channel.Channel;
import io.starling.router.heap.NodeMemory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The memory of all connections of a node, in three pools:
 *
 * <ul>
 *   <li>{@code connections} has everything that a connection without a session holds, and whatever
 *       a session's connection holds beyond its fixed cost. At its limit, each loop's {@link
 *       ConnectionLedger} closes connections.
 *   <li>{@code sessions} has those fixed costs. It has no limit, but reduces the first pool's.
 *   <li>{@code inflaters} has the decompressors. At its limit, clients get no compression.
 * </ul>
 *
 * <p>None of them shrinks the other pools, so clients without a login take no room from a realm.
 *
 * <p>Threads: safe for all.
 */
public final class ConnectionMemory {

  /** While the heap is full, the limit is this part of the pool's size. */
  private static final int PART_WHILE_HEAP_IS_FULL = 16;

  private final NodeMemory.Pool connections;
  private final NodeMemory.Pool sessions;
  private final NodeMemory.Pool inflaters;
  private final Map<NettyLoop, ConnectionLedger> ledgers = new ConcurrentHashMap<>();
  private volatile boolean isHeapFull;

  /** Adds the pools to a node's accounts. */
  public ConnectionMemory(NodeMemory node) {
    this.connections = node.addPoolOutsideTotal("connections", node.heap() / 5 * 2);
    this.sessions = node.addPoolOutsideTotal("sessions", Long.MAX_VALUE);
    this.inflaters = node.addPoolOutsideTotal("inflaters", node.heap() / 4);
  }

  /**
   * Opens the account of a new socket, until the socket closes; on its loop.
   *
   * @param isPreferred whether it is served while other connections without a login are refused
   */
  public void open(NettyLoop loop, Channel socket, boolean isPreferred) {
    ConnectionAccount.open(
        ledgers.computeIfAbsent(loop, _ -> new ConnectionLedger(this, loop)), socket, isPreferred);
  }

  /**
   * Lowers the limit while the heap is full.
   *
   * @return whether that frees so much that sessions can be spared for now
   */
  public boolean setHeapFull(boolean isFull) {
    isHeapFull = isFull;
    boolean freesMuch = isFull && connections.used() > 2 * limit();
    enforceLimit();
    return freesMuch;
  }

  /** Returns how many TLS handshakes fit, and leave as much room for the logins that follow. */
  public long handshakesMax() {
    return limit()
        / 2
        / (ConnectionCosts.CONNECTION + ConnectionCosts.TLS + ConnectionCosts.TLS_HANDSHAKE);
  }

  private long limit() {
    return isHeapFull
        ? connections.size() / PART_WHILE_HEAP_IS_FULL
        : connections.limitWithout(sessions.used());
  }

  void add(long reclaimable, long ofSessions) {
    if (ofSessions != 0) {
      sessions.add(ofSessions);
    }
    connections.add(reclaimable);
    if (reclaimable > 0) {
      enforceLimit();
    }
  }

  private void enforceLimit() {
    if (connections.used() > limit()) {
      ledgers.values().forEach(ConnectionLedger::evictSoon);
    }
  }

  /** Returns whether the pool grows faster than evictions free it. */
  boolean isOverrun() {
    return connections.used() > limit() / 4 * 5;
  }

  /** An eviction frees an eighth of the limit, so that the next one does not follow at once. */
  private long target() {
    return limit() / 8 * 7;
  }

  long targetPerLoop() {
    return target() / ledgers.size();
  }

  /** Returns whether a loop that holds this many bytes must close a connection. */
  boolean isTooMuch(long ofLoop) {
    return connections.used() > target() && ofLoop > targetPerLoop();
  }

  boolean reserveInflater() {
    boolean fits = inflaters.used() + ConnectionCosts.INFLATER <= inflaters.size();
    if (fits) {
      inflaters.add(ConnectionCosts.INFLATER);
    }
    return fits;
  }

  void releaseInflater() {
    inflaters.add(-ConnectionCosts.INFLATER);
  }
}
