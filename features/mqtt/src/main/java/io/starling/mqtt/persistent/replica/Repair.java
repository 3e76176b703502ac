package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.VersionVector;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a gap in this node's journal from the other nodes' snapshots. The store delivers nothing
 * until then, because progress past a missing message would remove that message on all nodes.
 */
final class Repair {

  private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

  private final SessionTable table;
  private final SessionLog log;
  private final Peers peers;
  private final PeerListener listener;
  private volatile Replay.@Nullable Gap gap;
  private boolean isIntact;

  Repair(SessionTable table, SessionLog log, Peers peers, PeerListener listener) {
    this.table = table;
    this.log = log;
    this.peers = peers;
    this.listener = listener;
  }

  void replay() throws IOException {
    gap = log.replay();
    isIntact = gap == null && table.seen().size() > 0;
  }

  /** See {@link PeerMessage.Request}. */
  boolean isIntact() {
    return isIntact;
  }

  /** Safe for all threads. */
  boolean hasGap() {
    return gap != null;
  }

  /** Ends the wait once an intact node has filled the gap, or once no member is left to ask. */
  void closeGap() {
    if (isIntact || !peers.hasAllSnapshots()) {
      return;
    }
    Replay.Gap open = gap;
    boolean isRestored =
        peers.responsive().stream().anyMatch(Peer::isIntact)
            && (open == null || table.seen().covers(open.salvaged()));
    isIntact = isRestored || peers.reachesAll();
    if (open == null || !isIntact) {
      return;
    }
    gap = null;
    if (isRestored) {
      LOG.atInfo().log("the damaged MQTT sessions have been restored from other nodes");
    } else {
      table.history().clear();
      listener.unrecoverable(null, open.messages());
      table.apply(new Batch(List.of(), VersionVector.EMPTY, open.salvaged()));
    }
    log.checkpointSoon();
    peers.restartAll();
  }
}
