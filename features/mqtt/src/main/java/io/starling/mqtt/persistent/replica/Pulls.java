package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;

/** Asks origins for the changes that this node waits for, and that they may be delaying. */
public final class Pulls {

  private final SessionTable table;
  private final Peers peers;
  private VersionVector wanted = VersionVector.EMPTY;

  /** The messages for which {@link #allKnow} is true. */
  private VersionVector known = VersionVector.EMPTY;

  /** The messages that all peers have, and the peers' own positions when this node learnt that. */
  private VersionVector stored = VersionVector.EMPTY;

  private VersionVector writtenBefore = VersionVector.EMPTY;

  Pulls(SessionTable table, Peers peers) {
    this.table = table;
    this.peers = peers;
  }

  /** Asks for all changes up to a position at the end of the turn, unless they arrive before. */
  public void want(VersionVector position) {
    wanted = wanted.max(position.beyond(table.seen()));
  }

  /** A peer that has yet to answer a probe sends its changes because of that probe. */
  void send() {
    if (wanted.size() == 0) {
      return;
    }
    VersionVector missing = wanted.beyond(table.seen());
    wanted = VersionVector.EMPTY;
    for (Peer peer : peers.responsive()) {
      long sequence = missing.get(peer.origin());
      if (sequence == 0 || !peer.hasIntroducedItself()) {
        continue;
      }
      if (peer.owesProbeAnswer()) {
        wanted = wanted.with(peer.origin(), sequence);
      } else if (peer.pull(sequence)) {
        peers.flush(peer.name()); // The peer may not know yet that this node reads its messages.
      }
    }
  }

  /**
   * Returns whether all responsive nodes have a message, and this node has what they wrote before
   * they had it. The nodes for which that is unknown are asked within a second.
   */
  public boolean allKnow(StoredMessage message) {
    if (!isKnown(message) && stored.get(message.origin()) < message.sequence()) {
      observe(message);
    }
    return isKnown(message);
  }

  private boolean isKnown(StoredMessage message) {
    if (stored.size() > 0 && table.seen().covers(writtenBefore)) {
      known = known.max(stored);
      stored = VersionVector.EMPTY;
      writtenBefore = VersionVector.EMPTY;
    }
    return message.sequence() <= known.get(message.origin());
  }

  private void observe(StoredMessage message) {
    long lowest = table.seen().get(message.origin());
    VersionVector written = VersionVector.EMPTY;
    for (Peer peer : peers.responsive()) {
      long sequence = peer.stored().get(message.origin());
      if (sequence < message.sequence()) {
        peer.await();
      }
      lowest = Math.min(lowest, sequence);
      written = written.with(peer.origin(), peer.stored().get(peer.origin()));
    }
    if (lowest >= message.sequence()) {
      stored = stored.with(message.origin(), lowest);
      writtenBefore = writtenBefore.max(written);
      want(written);
    }
  }

  /** A node that has appeared may lack any message. */
  void membersChanged() {
    known = VersionVector.EMPTY;
    stored = VersionVector.EMPTY;
    writtenBefore = VersionVector.EMPTY;
  }
}
