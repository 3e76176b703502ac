package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.DisplacedRecords;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.security.directory.UserStatus;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;

/**
 * Restores a session whose record has lost a merge to an earlier user of the same name. In a
 * network partition, a deleted user can still connect with their successor's client id, and the
 * later connection wins. Until this node knows which user exists, the queue is neither delivered
 * nor cleared.
 */
final class DisplacedSessions {

  private final Host host;
  private final Replica replica;
  private final Connections connections;
  private final DisplacedRecords records;
  private final Queue<Long> due = new ArrayDeque<>();

  DisplacedSessions(Host host, Replica replica, Connections connections) {
    this.host = host;
    this.replica = replica;
    this.connections = connections;
    this.records = replica.table().displaced();
  }

  /** Notes a conflict. The table must not change during this call. */
  void add(long id) {
    due.add(id);
  }

  /** Called every second, because the node's store may have caught up. */
  void tick() {
    due.addAll(records.ids());
    settle();
  }

  /** Decides the new conflicts. */
  void settle() {
    while (!due.isEmpty()) {
      long id = due.remove();
      SessionRecord lost = records.find(id);
      if (lost != null) {
        settle(id, lost, Objects.requireNonNull(replica.table().mailbox(id).record()));
      }
    }
  }

  private void settle(long id, SessionRecord lost, SessionRecord winner) {
    if (lost.state() == SessionRecord.State.ENDED
        || host.isRealmDeleted(lost.owner())
        || host.userStatus(lost.owner()) == UserStatus.DELETED
        || UserMatch.of(host, lost.owner(), winner.owner()) != UserMatch.UNDECIDED) {
      records.discard(id);
    } else if (host.userStatus(winner.owner()) == UserStatus.DELETED && replica.failure() == null) {
      restore(id, lost, winner);
    } else {
      Attachment attachment = connections.find(id);
      if (attachment != null && !attachment.isClosed()) {
        connections.evict(attachment, Client.Eviction.UNAVAILABLE);
      }
    }
  }

  /** Several nodes may restore a record. The lowest epoch that wins yields to a new connection. */
  private void restore(long id, SessionRecord lost, SessionRecord winner) {
    SessionRecord.Version next =
        new SessionRecord.Version(winner.version().epoch() + 1, 0, host.origin());
    long since =
        lost.state() == SessionRecord.State.ONLINE ? host.latestMillis() : lost.sinceMillis();
    replica.write(new Change.Update(id, lost.offline(next, since, lost.expirySeconds())));
  }
}
