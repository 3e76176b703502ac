package io.starling.mqtt.persistent.replica;

/**
 * Chooses the <em>steward</em> of each session and group: the one responsive node that does its
 * cluster-wide work, such as expiry. Rendezvous hashing keeps most stewards when a node joins or
 * fails.
 */
public final class Stewards {

  private final Environment environment;
  private final Peers peers;

  Stewards(Environment environment, Peers peers) {
    this.environment = environment;
    this.peers = peers;
  }

  /** Returns whether this node is the steward of a session or a group. */
  public boolean isLocal(long id) {
    long own = score(id, environment.origin());
    return peers.origins().stream().allMatch(origin -> score(id, origin) <= own);
  }

  /** Returns the name of the steward of a session or a group. */
  public String of(long id) {
    String steward = environment.nodeName();
    long best = score(id, environment.origin());
    for (Peer peer : peers.responsive()) {
      long score = score(id, peer.origin());
      if (score > best) {
        best = score;
        steward = peer.name();
      }
    }
    return steward;
  }

  /** Returns a number other than 0 that is equal on the nodes that compute the same stewards. */
  public long membersHash() {
    return peers.origins().stream().reduce(environment.origin(), (a, b) -> a ^ b) | Long.MIN_VALUE;
  }

  private static long score(long id, long origin) {
    long mixed = (id ^ origin) * 0x9E37_79B9_7F4A_7C15L;
    return (mixed ^ mixed >>> 32) * 0xBF58_476D_1CE4_E5B9L;
  }
}
