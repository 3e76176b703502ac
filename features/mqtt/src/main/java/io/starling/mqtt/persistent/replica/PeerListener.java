package io.starling.mqtt.persistent.replica;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The part of the session store that takes part in conversations with other nodes. */
public interface PeerListener {

  /** Returns the claims of this node's connections, for the start of a round. */
  List<PeerMessage.Claim> claims();

  /** Closes the connections that lose to a node's probe. The answer waits for the result. */
  BooleanSupplier enforce(String node, List<PeerMessage.Claim> claims);

  /** Handles a message about the claims that do not go to all nodes. */
  void received(String node, ClaimMessage message);

  /** Another node has a group's message for a client of this node. */
  void offered(String node, PeerMessage.Offer offer);

  /** A client has finished with a group's message. */
  void settled(PeerMessage.Settle settle);

  /** Messages to or from a node may have been lost. */
  void interrupted(String node);

  /** The set of responsive nodes has changed. */
  void membersChanged();

  /** The wait for a content of a queue's message has ended. */
  void fetched(long queue);

  /** Damaged messages or journal entries have no replica. The realm is null if it is unknown. */
  void unrecoverable(@Nullable String realm, long count);
}
