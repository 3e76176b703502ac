package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.Receipt;
import io.starling.mqtt.persistent.state.StoredMessage;

/**
 * Ensures that only one copy of a QoS 2 message is delivered if a node failed with the first copy,
 * and the publisher repeats the message on another node. See {@link Receipts}.
 */
final class DuplicateFilter {

  private final Replica replica;
  private final Claims claims;

  DuplicateFilter(Replica replica, Claims claims) {
    this.replica = replica;
    this.claims = claims;
  }

  /**
   * Returns whether another node may be queuing a repetition without knowing this copy. That ends
   * when the publisher's newer connection has its own receipt for the message or has released it,
   * or when all nodes have this copy.
   */
  boolean isUndecided(StoredMessage message, Content content) {
    Receipt receipt = content.receipt();
    if (receipt == null) {
      return false;
    }
    Progress publisher = progressOf(content);
    boolean isOpen =
        publisher.epoch() > receipt.epoch()
            ? publisher.receipts().count() < receipt.number()
                || publisher.receipts().unreleased().contains(receipt)
            : claims.isClaimed(content.publisher(), receipt.epoch(), Long.MAX_VALUE);
    return isOpen && !replica.peers().pulls().allKnow(message);
  }

  /** Returns whether a later copy is delivered instead of this one. */
  boolean isReplaced(Content content) {
    Receipt receipt = content.receipt();
    return receipt != null && progressOf(content).receipts().isReplaced(receipt);
  }

  private Progress progressOf(Content content) {
    Mailbox publisher = replica.table().find(content.publisher());
    return publisher == null ? Progress.NONE : publisher.progress();
  }
}
