package io.starling.cluster.link;

import io.starling.cluster.link.Greeting.Tally;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterStatus.Member;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.Counts;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.ControlMessage.Peer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * This node's record of another node, with or without a link.
 *
 * <p>Threads: confined to the cluster's event loop, except for the counts.
 */
final class KnownNode {

  /**
   * This end's event counts for the last link to a process.
   *
   * @param sentBefore the events that were sent to the node before that link, or are already
   *     counted as lost. The rest is counted when the next link begins, because a loop can still
   *     send before it learns that the link has ended
   */
  private record LastLink(UUID process, long number, long sentBefore, long received) {}

  private final UUID id;
  private final Counts counts;
  private String name;
  private Endpoint address;
  private String version = "";
  private String zone = "";
  private long start;
  private long startedMillis;
  private long heardMillis;
  private long toldMillis;
  private @Nullable LastLink last;
  private @Nullable NodeLink link;

  KnownNode(UUID id, String name, Endpoint address, Counts counts) {
    this.id = id;
    this.name = name;
    this.address = address;
    this.counts = counts;
  }

  UUID id() {
    return id;
  }

  Endpoint address() {
    return address;
  }

  Counts counts() {
    return counts;
  }

  @Nullable NodeLink link() {
    return link;
  }

  /** Records that another node has reported this one. */
  void heardOf(long nowMillis) {
    toldMillis = nowMillis;
  }

  /** Returns when it was last heard or reported, in milliseconds since 1970. */
  long lastMillis() {
    return Math.max(heardMillis, toldMillis);
  }

  /** Returns whether a linked node has taken this one's name or address. */
  boolean isReplacedBy(KnownNode here) {
    return here.name.equals(name) || here.address.equals(address);
  }

  /** Returns what this end received on the last link to a process; null if there was none. */
  @Nullable Tally tally(UUID process) {
    LastLink known = last;
    return known != null && known.process.equals(process)
        ? new Tally(known.number, known.received)
        : null;
  }

  /** Called when a link begins. Counts the last link's undelivered events as lost. */
  void linked(NodeLink now, Endpoint where, @Nullable Tally theirs) {
    Hello peer = now.peer();
    link = now;
    address = where;
    name = peer.node().name();
    version = peer.node().version();
    zone = peer.node().zone();
    start = peer.node().start();
    startedMillis = peer.startedMillis();
    LastLink known = last;
    if (known != null && theirs != null && theirs.link() == known.number) {
      long sent = now.sentBefore() - known.sentBefore;
      counts.add(ClusterCounter.EVENTS_LOST, Math.max(0, sent - theirs.events()));
    }
    last = null;
  }

  /** Called when the link has ended, and all its input was handled. */
  void unlinked(NodeLink ended, long nowMillis) {
    if (link == ended) {
      link = null;
      heardMillis = nowMillis;
      last =
          new LastLink(
              ended.peer().process(),
              ended.number(),
              ended.sentBefore() + ended.unsentEvents(),
              ended.eventsReceived());
    }
  }

  /** Returns the entry to send to other nodes. */
  Peer told() {
    return new Peer(name, id, start, List.of(address.toString()));
  }

  /**
   * Returns the node's status.
   *
   * @param refused why one node refuses the other, if so
   */
  Member picture(@Nullable String refused, long nowMillis, long nowNanos) {
    NodeLink present = link;
    if (present == null || !present.isUp()) {
      return new Member(
          name,
          id,
          refused == null ? State.DOWN : State.REFUSED,
          address.toString(),
          version,
          zone,
          false,
          0,
          heardMillis,
          0,
          0,
          0,
          refused,
          counts.traffic(0));
    }
    return new Member(
        name,
        id,
        present.state(),
        address.toString(),
        version,
        zone,
        false,
        startedMillis,
        nowMillis - present.heartbeats().silentMillis(nowNanos),
        present.heartbeats().sessions(),
        present.heartbeats().timing().roundTripNanos(),
        present.heartbeats().timing().clockOffsetMillis(),
        null,
        counts.traffic(present.queuedBytes()));
  }
}
