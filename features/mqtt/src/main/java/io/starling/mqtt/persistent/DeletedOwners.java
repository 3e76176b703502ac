package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.security.directory.UserStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ends the sessions of deleted users and realms, and removes their data from the journal. A
 * session's steward ends it, and each node then writes a checkpoint.
 */
public final class DeletedOwners {

  /** A checkpoint rewrites all queued messages, so deletions share one. */
  private static final long CHECKPOINT_INTERVAL_MILLIS = Duration.ofMinutes(10).toMillis();

  private final Host host;
  private final Replica replica;
  private final Connections connections;
  private final Map<String, Integer> incarnations = new HashMap<>();
  private final Set<String> deletedUsers = new HashSet<>();

  /** The sessions whose owners are deleted, until they have ended. */
  private final Set<Long> orphans = new HashSet<>();

  private boolean needsCheckpoint;
  private long removedMillis;
  private long nextCheckpointMillis;

  DeletedOwners(Host host, Replica replica, Connections connections) {
    this.host = host;
    this.replica = replica;
    this.connections = connections;
  }

  /** A user of this name was deleted in some realm. */
  public void userDeleted(String user) {
    deletedUsers.add(user);
  }

  /** Checks a record, which may come from the disk or from a node that missed the deletion. */
  void updated(long id, SessionRecord record) {
    if (isDeleted(record.owner())) {
      orphans.add(id);
    }
  }

  private boolean isDeleted(Owner owner) {
    return host.isRealmDeleted(owner) || (host.knowsRealmOf(owner) && host.isUserDeleted(owner));
  }

  /** Called every second. */
  void tick() {
    findOrphans();
    if (replica.isCurrent() && replica.failure() == null) {
      List.copyOf(orphans).forEach(this::remove);
    }
    if (needsCheckpoint && host.uptimeMillis() >= nextCheckpointMillis) {
      // A group's queue is cleared only after a barrier, which this checkpoint may precede.
      needsCheckpoint =
          replica.peers().placement().isPartial()
              && host.uptimeMillis() - removedMillis < Replica.LAG_MILLIS;
      nextCheckpointMillis = host.uptimeMillis() + CHECKPOINT_INTERVAL_MILLIS;
      replica.checkpointSoon();
    }
  }

  private void findOrphans() {
    Set<String> deletedRealms = new HashSet<>();
    for (String realm : replica.table().realms().keySet()) {
      int current = host.incarnation(realm);
      if (current > incarnations.getOrDefault(realm, 0)) {
        incarnations.put(realm, current);
        deletedRealms.add(realm);
      }
    }
    if (deletedRealms.isEmpty() && deletedUsers.isEmpty()) {
      return;
    }
    for (Mailbox mailbox : replica.table().mailboxes()) {
      SessionRecord record = mailbox.record();
      if (record != null
          && (deletedRealms.contains(record.owner().realm())
              || deletedUsers.contains(record.owner().user()))) {
        updated(mailbox.id(), record);
      }
    }
    deletedUsers.clear();
  }

  private void remove(long id) {
    Mailbox mailbox = replica.table().find(id);
    SessionRecord record = mailbox == null ? null : mailbox.session();
    if (record != null && isDeleted(record.owner())) {
      boolean isCertain =
          host.isRealmDeleted(record.owner())
              || host.userStatus(record.owner()) == UserStatus.DELETED;
      if (!isCertain || !replica.peers().stewards().isLocal(id)) {
        return;
      }
      end(id, record);
    }
    orphans.remove(id);
    needsCheckpoint = true;
    removedMillis = host.uptimeMillis();
  }

  /** The losses of a deleted realm are not counted, because a new realm would inherit them. */
  private void end(long id, SessionRecord record) {
    Owner owner = record.owner();
    long discarded = connections.end(id, record, record.version().by(host.origin()));
    if (host.isRealmDeleted(owner)) {
      connections.abandonedGroups().clearUncounted(record);
    } else {
      host.lost(owner.realm(), owner.clientId(), Loss.SESSION_ENDED, discarded);
      connections.abandonedGroups().clear(record);
    }
  }
}
