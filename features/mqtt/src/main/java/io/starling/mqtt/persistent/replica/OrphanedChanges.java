package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the changes that reached only some nodes before their origin stopped. A node that lacks
 * such changes requests a snapshot from one that has them.
 */
final class OrphanedChanges {

  private final SessionTable table;
  private final Peers peers;
  private final Repair repair;
  private @Nullable Peer source;

  OrphanedChanges(SessionTable table, Peers peers, Repair repair) {
    this.table = table;
    this.peers = peers;
    this.repair = repair;
  }

  /** Requests the changes that this node lacks, and pings the nodes that lack some of its own. */
  void compareWithAll() {
    for (Peer peer : peers.responsive()) {
      requestFrom(peer);
      if (areAmong(table.seen().beyond(peer.stored()))) {
        peer.ping();
      }
    }
  }

  /** A snapshot can be large, so only one node is asked at a time. */
  void requestFrom(Peer peer) {
    Peer asked = source;
    boolean isAsking =
        asked != null && asked.awaitsSnapshot() && peers.responsive().contains(asked);
    if (!isAsking && !peer.awaitsSnapshot() && areAmong(peer.stored().beyond(table.seen()))) {
      source = peer;
      peer.request(table.seen(), repair.isIntact());
    }
  }

  /** Returns whether some missing changes can no longer be sent by their origin. */
  private boolean areAmong(VersionVector missing) {
    return IntStream.range(0, missing.size()).anyMatch(i -> !peers.isLive(missing.origin(i)));
  }
}
