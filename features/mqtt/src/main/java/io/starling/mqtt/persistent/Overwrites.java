package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionRecord;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Closes the connections whose session records another node has overwritten: after a deletion, or
 * when a network partition heals.
 */
final class Overwrites {

  private final Host host;
  private final Replica replica;
  private final Connections connections;
  private final Queue<Attachment> pending = new ArrayDeque<>();

  Overwrites(Host host, Replica replica, Connections connections) {
    this.host = host;
    this.replica = replica;
    this.connections = connections;
  }

  /** A session has a new record. The table must not change during this call. */
  void updated(Mailbox mailbox) {
    Attachment attachment = connections.find(mailbox.id());
    SessionRecord own = attachment == null || attachment.isClosed() ? null : attachment.record;
    if (attachment != null && own != null && !own.equals(mailbox.record())) {
      pending.add(attachment);
    }
  }

  /** Returns whether the table no longer has the record that a connection wrote last. */
  boolean isOverwritten(Attachment attachment) {
    SessionRecord own = attachment.record;
    SessionRecord current = own == null ? null : replica.table().mailbox(attachment.id).record();
    return own != null && (current == null || !current.version().equals(own.version()));
  }

  /** Closes the connections whose sessions another node has changed. */
  void evict() {
    while (!pending.isEmpty()) {
      Attachment attachment = pending.remove();
      restartExpiry(attachment);
      boolean hasEnded = replica.table().mailbox(attachment.id).session() == null;
      connections.evict(
          attachment, hasEnded ? Client.Eviction.DELETED : Client.Eviction.SUPERSEDED);
    }
  }

  /**
   * Restarts the expiry of a session whose client was connected here while the other side of a
   * network partition took it for offline, or even expired it. A deleted session stays deleted.
   */
  private void restartExpiry(Attachment attachment) {
    SessionRecord own = attachment.record;
    SessionRecord current = replica.table().mailbox(attachment.id).record();
    if (own == null || current == null || attachment.isClosed() || own.expirySeconds() == 0) {
      return;
    }
    if (current.version().epoch() == own.version().epoch()
        && (current.state() == SessionRecord.State.OFFLINE || current.hasExpired())) {
      SessionRecord.Version next = own.version().byClaimant();
      SessionRecord offline = own.offline(next, host.latestMillis(), own.expirySeconds());
      replica.write(
          new Change.Update(
              attachment.id, current.will() == null ? offline.withoutWill(next) : offline));
    }
  }
}
