package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.VersionVector;
import java.util.List;

/**
 * The messages with which a connection claims its client id from a few nodes instead of from all. A
 * status confirms only those that go to all nodes. The others are requests and their replies.
 */
public sealed interface ClaimMessage extends PeerMessage {

  /**
   * Reports the sender's part in the agreement on the members.
   *
   * @param members a hash of all members' origins, or 0 if the sender withdraws
   * @param hasRegistered whether the sender has sent all of its claims to their stewards
   */
  record Agreement(long members, boolean hasRegistered) implements ClaimMessage {

    /** Ends an agreement. */
    public static final Agreement WITHDRAWN = new Agreement(0, false);
  }

  /** Registers claims with their steward, who answers the waiting ones, and removes ended ones. */
  record Register(List<Claim> claims, List<Claim> released) implements ClaimMessage {}

  /**
   * Answers {@link Register}. The position covers the sessions' messages, and the steward's changes
   * to them.
   */
  record Registered(VersionVector position, List<Claimants> answers) implements ClaimMessage {}

  /**
   * The other nodes that may have a connection with the id of the claim {@code stamp}.
   *
   * @param isOutdated whether one of them has a higher stamp
   */
  record Claimants(long stamp, boolean isOutdated, List<String> nodes) {}

  /**
   * Asks a node to close the connections that lose to some claims.
   *
   * @param isForAll whether all nodes get the claims, and must forget the ids' announced claims
   */
  record Takeover(List<Claim> claims, boolean isForAll) implements ClaimMessage {}

  /** Answers {@link Takeover} for some stamps. The position covers the sender's own changes. */
  record TakenOver(VersionVector position, List<Long> stamps) implements ClaimMessage {}

  /**
   * Precedes the answer to claims whose sessions have wills in transit, and is sent again when
   * these wills have reached all nodes.
   */
  record Wills(List<Long> ids, boolean haveArrived) implements ClaimMessage {}
}
