package io.starling.cluster.link;

import io.starling.cluster.lane.Lane;
import io.starling.cluster.lane.LaneOutput;
import io.starling.cluster.link.Hello.Versions;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Counts;
import io.starling.router.port.Capability;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.transport.link.Flushable;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Another node as the router sees it, for the lifetime of one link.
 *
 * <p>Threads: the cluster's thread sets the state, and any thread reads it. Each loop sends through
 * its own {@link Sender}.
 */
final class LinkedNode implements RemoteNode {

  private static final Uri NO_REALM = Uri.of("");

  private final String name;
  private final UUID process;
  private final String zone;
  private final boolean isInSameZone;
  private final boolean isCompressed;
  private final Counts counts;
  private final Versions versions;
  private volatile int tag = -1;
  private volatile boolean reachable;
  private volatile boolean isSilent = true;
  private volatile boolean isLeaving;
  private volatile boolean isDrained;
  private volatile boolean isCaughtUpWith;
  private volatile long clockOffsetMillis;
  private volatile long minRoundTripNanos;
  private volatile List<Lane> lanes = List.of();
  private volatile List<Sender> senders = List.of();

  /**
   * Creates a node that is not reachable yet.
   *
   * @param ownZone the zone of this node, or empty
   * @param compressesBetweenZones whether this node compresses what it sends to other zones
   * @param counts the other node's counters
   */
  LinkedNode(Hello peer, String ownZone, boolean compressesBetweenZones, Counts counts) {
    this.name = peer.node().name();
    this.process = peer.process();
    this.zone = peer.node().zone();
    this.isInSameZone = !zone.isEmpty() && zone.equals(ownZone);
    this.isCompressed = compressesBetweenZones && !isInSameZone;
    this.counts = counts;
    this.versions = peer.versions();
  }

  // Set by the link.

  /** Assigns the open data connections: loop {@code i} sends on number {@code i mod n}. */
  void open(List<NettyLoop> loops, List<Lane> all) {
    lanes = all;
    senders =
        IntStream.range(0, loops.size())
            .mapToObj(i -> new Sender(i, loops.get(i), all.get(i % all.size())))
            .toList();
  }

  void setReachable(boolean now) {
    reachable = now;
  }

  void setSilent(boolean now) {
    isSilent = now;
  }

  void leaving() {
    isLeaving = true;
  }

  boolean isLeaving() {
    return isLeaving;
  }

  /** The link has ended, and its last events are routed. */
  void drained() {
    isDrained = true;
  }

  void setClockOffset(long millis) {
    clockOffsetMillis = millis;
  }

  void setMinRoundTrip(long nanos) {
    minRoundTripNanos = nanos;
  }

  void setTag(int told) {
    tag = told;
  }

  /** Returns whether the data connections compress what they send to the node. */
  boolean isCompressed() {
    return isCompressed;
  }

  long queuedBytes() {
    return lanes.stream().mapToLong(lane -> lane.output().queuedBytes()).sum();
  }

  /** Returns the events that no data connection has handed to the network. */
  long unsentEvents() {
    return lanes.stream().mapToLong(lane -> lane.output().unsentEvents()).sum();
  }

  /** Returns whether a data connection is open. */
  boolean isConnected() {
    return lanes.stream().anyMatch(Lane::hasChannel);
  }

  Counts counts() {
    return counts;
  }

  // For the router.

  @Override
  public String name() {
    return name;
  }

  @Override
  public String zone() {
    return zone;
  }

  @Override
  public boolean isInSameZone() {
    return isInSameZone;
  }

  @Override
  public UUID process() {
    return process;
  }

  @Override
  public int tag() {
    return tag;
  }

  @Override
  public boolean isReachable() {
    return reachable;
  }

  @Override
  public boolean isCaughtUpWith() {
    return isCaughtUpWith;
  }

  void caughtUp() {
    isCaughtUpWith = true;
  }

  @Override
  public boolean takesCalls() {
    return isResponsive() && !isLeaving;
  }

  @Override
  public boolean isResponsive() {
    return reachable && !isSilent;
  }

  @Override
  public boolean hasUnroutedEvents() {
    return !reachable && !isDrained;
  }

  @Override
  public boolean isIdle() {
    return !isConnected() && unsentEvents() == 0;
  }

  @Override
  public boolean has(Capability capability) {
    return versions.has(capability);
  }

  @Override
  public long clockOffsetMillis() {
    return clockOffsetMillis;
  }

  @Override
  public long minRoundTripNanos() {
    return minRoundTripNanos;
  }

  @Override
  public boolean hasRoom(int loop, Uri realm, long bytes) {
    return senders.get(loop).lane.output().hasRoom(LinkOrder.keyOf(realm), bytes, WhenFull.SHED);
  }

  @Override
  public boolean keepsUp() {
    return keepsUp(NO_REALM);
  }

  @Override
  public boolean keepsUp(Uri realm) {
    return lanes.stream().allMatch(lane -> lane.keepsUp(realm));
  }

  @Override
  public boolean send(int loop, NodeMessage message, WhenFull whenFull) {
    return senders.get(loop).send(message, whenFull);
  }

  @Override
  public String toString() {
    return name;
  }

  /** Sends for one loop. Loops share connections if there are more loops than connections. */
  private final class Sender implements Flushable {

    private final int number;
    private final NettyLoop loop;
    private final Lane lane;
    private boolean dirty;

    Sender(int number, NettyLoop loop, Lane lane) {
      this.number = number;
      this.loop = loop;
      this.lane = lane;
    }

    boolean send(NodeMessage message, WhenFull whenFull) {
      int bytes = lane.offer(message, whenFull);
      if (bytes == LaneOutput.REFUSED) {
        counts.add(number, ClusterCounter.DROPPED, whenFull == WhenFull.WAIT ? 0 : 1);
        return false;
      }
      counts.sent(number, message, Math.abs(bytes));
      if (bytes < 0) {
        flush();
      } else if (!dirty) {
        dirty = true;
        loop.markDirty(this);
      }
      return true;
    }

    @Override
    public void flush() {
      dirty = false;
      lane.flushFrom(loop);
    }

    @Override
    public void failed(Throwable bug) {
      lane.failed(bug);
    }
  }
}
