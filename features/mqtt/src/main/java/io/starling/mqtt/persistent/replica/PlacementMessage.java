package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.VersionVector;

/** The messages of a cluster in which not every node gets every change at once. */
public sealed interface PlacementMessage extends PeerMessage {

  /** Asks for the receiver's own changes now, instead of with its next delayed batch. */
  record Pull() implements PlacementMessage {}

  /** Tells the receiver that its clients have messages up to a position. */
  record Hint(VersionVector position) implements PlacementMessage {}

  /** Starts or cancels the sender's hand-over. */
  record Leave(boolean isLeaving) implements PlacementMessage {}

  /** Answers {@link Leave} once the sender has stored the contents that it takes over. */
  record LeaveConfirmed() implements PlacementMessage {}
}
