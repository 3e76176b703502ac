package io.starling.mqtt.persistent.replica;

import java.util.ArrayList;
import java.util.List;

/**
 * The probes of this node. A probe carries new claims to all other nodes, and each node answers it
 * once it has enforced them. {@link Replica#barrier} waits for the answers.
 */
public final class Probes {

  private static final int CLAIMS_PER_PROBE = 10_000;

  private final Peers peers;
  private final List<PeerMessage.Claim> unsentClaims = new ArrayList<>();
  private long last;
  private boolean isDue;

  Probes(Peers peers) {
    this.peers = peers;
  }

  /** Announces a claim to all nodes at the end of the turn. */
  public void announce(PeerMessage.Claim claim) {
    unsentClaims.add(claim);
    isDue = true;
  }

  /** Returns the number of a probe that is sent at the end of the turn. */
  long next() {
    isDue = true;
    return last + 1;
  }

  boolean isDue() {
    return isDue;
  }

  /** Sends the probe of this turn, if there is one. */
  void send() {
    if (isDue) {
      isDue = false;
      last++;
      peers.all().forEach(peer -> sendLatest(peer, unsentClaims));
      unsentClaims.clear();
    }
  }

  /** Drops the probe of this turn, so that the other nodes find this one silent. */
  void discard() {
    isDue = false;
    last++;
    unsentClaims.clear();
  }

  /** Sends one peer the latest probe, with some claims. Only the last part has its number. */
  void sendLatest(Peer peer, List<PeerMessage.Claim> claims) {
    int from = 0;
    for (; claims.size() - from > CLAIMS_PER_PROBE; from += CLAIMS_PER_PROBE) {
      peer.send(new PeerMessage.Probe(0, claims.subList(from, from + CLAIMS_PER_PROBE)));
    }
    peer.send(new PeerMessage.Probe(last, claims.subList(from, claims.size())));
  }
}
