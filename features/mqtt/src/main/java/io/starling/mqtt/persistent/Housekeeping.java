package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.security.directory.UserStatus;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The work that no connection starts: sessions of dead nodes, delayed wills, expiry, and the
 * removal of tombstones. It visits all sessions, but only when something is due.
 */
final class Housekeeping {

  /** Lets the nodes agree on the members before one takes a session for offline. */
  private static final long SETTLE_MILLIS = 1000;

  /** How long the cluster must be complete before all nodes are known to have a tombstone. */
  private static final long PURGE_MILLIS = 60_000;

  /** How long a new connection can take to write its record. */
  private static final long CLAIM_MILLIS = 30_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final Host host;
  private final Replica replica;
  private final Connections connections;
  private final Claims claims;
  private final MissingMembers missing;
  private Map<Long, Long> unusedSinceMillis = new HashMap<>();

  /**
   * The sessions that were left to their stewards in the previous visit, and in the current one.
   */
  private Map<Long, Long> dueSinceMillis = new HashMap<>();

  private Map<Long, Long> stillDueSinceMillis = new HashMap<>();
  private long completeSinceMillis = NEVER;
  private boolean canExpire;

  /** The time of day at which the next visit is due. */
  private long dueMillis;

  Housekeeping(Host host, Replica replica, Connections connections, Claims claims) {
    this.host = host;
    this.replica = replica;
    this.connections = connections;
    this.claims = claims;
    this.missing = new MissingMembers(host, replica.peers());
  }

  MissingMembers missingMembers() {
    return missing;
  }

  /** Schedules a visit for after the nodes have agreed on a change. */
  void visitSoon() {
    visitAt(host.earliestMillis() + SETTLE_MILLIS);
  }

  private void visitAt(long millis) {
    dueMillis = Math.min(dueMillis, millis);
  }

  void updated(Mailbox mailbox, SessionRecord record, @Nullable SessionRecord before) {
    unusedSinceMillis.remove(mailbox.id());
    visitAt(Math.min(record.willMillis(), record.expiresMillis()));
    if (record.state() == SessionRecord.State.ONLINE
        && !replica.peers().isLive(record.version().writer())) {
      visitSoon();
    }
    boolean mayLeaveGroup =
        before != null && before.subscriptions().stream().anyMatch(Subscription::isShared);
    if (record.state() == SessionRecord.State.ENDED || mayLeaveGroup) {
      visitAt(host.earliestMillis() + PURGE_MILLIS);
    }
  }

  void enqueued(Mailbox mailbox) {
    if (!replica.table().isInUse(mailbox)) {
      visitAt(host.earliestMillis() + PURGE_MILLIS);
    }
  }

  /** Called every second. */
  void tick() {
    missing.tick();
    if (missing.allowExpiry() != canExpire) {
      canExpire = !canExpire;
      visitSoon();
    }
    if (!replica.peers().isComplete() || host.mayMemberReturn()) {
      completeSinceMillis = NEVER;
    } else if (completeSinceMillis == NEVER) {
      completeSinceMillis = host.uptimeMillis();
      visitSoon();
    } else if (host.uptimeMillis() - completeSinceMillis > PURGE_MILLIS) {
      claims.clearBlindWills();
    }
    if (dueMillis <= host.earliestMillis() && replica.isCurrent() && replica.failure() == null) {
      dueMillis = NEVER;
      visitAll();
    }
  }

  private void visitAll() {
    Map<Long, Long> unused = new HashMap<>();
    for (Mailbox mailbox : replica.table().mailboxes()) {
      SessionRecord record = mailbox.session();
      if (record != null) {
        visit(mailbox.id(), record);
      } else if (canExpire && !replica.table().isInUse(mailbox) && !purge(mailbox)) {
        unused.put(mailbox.id(), unusedSinceMillis.getOrDefault(mailbox.id(), host.uptimeMillis()));
        visitAt(host.earliestMillis() + PURGE_MILLIS);
      }
    }
    unusedSinceMillis = unused;
    dueSinceMillis = stillDueSinceMillis;
    stillDueSinceMillis = new HashMap<>();
  }

  private void visit(long id, SessionRecord record) {
    long now = host.earliestMillis();
    long due = Math.min(record.willMillis(), canExpire ? record.expiresMillis() : NEVER);
    boolean isOrphan =
        record.state() == SessionRecord.State.ONLINE
            && !replica.peers().isLive(record.version().writer());
    if (due > now && !isOrphan) {
      visitAt(due);
    } else if (!knowsOwner(record.owner()) || !isResponsible(id) || isBusy(id, record)) {
      visitSoon();
    } else {
      SessionRecord.Version next = record.version().by(host.origin());
      if (isOrphan) {
        replica.write(
            new Change.Update(
                id, record.offline(next, host.latestMillis(), record.expirySeconds())));
      } else if (record.will() != null) {
        publishWill(id, record, record.will());
      } else {
        host.lost(
            record.owner().realm(),
            record.owner().clientId(),
            Loss.SESSION_ENDED,
            connections.end(id, record, next));
        if (record.expirySeconds() > 0) {
          connections.abandonedGroups().clear(record);
        }
      }
    }
  }

  /** The steward can lack a session that it has purged while this node was missing. */
  private boolean isResponsible(long id) {
    if (replica.peers().stewards().isLocal(id)) {
      return true;
    }
    long since = dueSinceMillis.getOrDefault(id, host.uptimeMillis());
    stillDueSinceMillis.put(id, since);
    return host.uptimeMillis() - since >= PURGE_MILLIS;
  }

  /** Returns false while this node lacks the changes that decide whether an owner exists. */
  private boolean knowsOwner(Owner owner) {
    return host.knowsRealmOf(owner) && host.userStatus(owner) != UserStatus.POSSIBLY_DELETED;
  }

  private boolean isBusy(long id, SessionRecord record) {
    Attachment local = connections.find(id);
    long epoch = record.version().epoch();
    return connections.wills().contains(id)
        || (local != null && local.stamp > epoch && !local.isClosed())
        || claims.isClaimed(id, epoch, CLAIM_MILLIS)
        || connections.router().registry().isClaimed(id, epoch, CLAIM_MILLIS);
  }

  /** The will is removed after its publication, so a crash can repeat it but not lose it. */
  private void publishWill(long id, SessionRecord record, DelayedWill will) {
    if (!replica.peers().isComplete()) {
      claims.publishedBlindly(id, replica.clock().next());
    }
    connections.publishWill(
        id,
        record.owner(),
        will,
        () -> {
          SessionRecord.Version next = record.version().by(host.origin());
          replica.write(new Change.Update(id, record.withoutWill(next)));
        });
  }

  private boolean purge(Mailbox mailbox) {
    Long since = unusedSinceMillis.get(mailbox.id());
    if (since == null || !isObsolete(mailbox, since) || connections.find(mailbox.id()) != null) {
      return false;
    }
    StoredMessage first = mailbox.firstAfter(VersionVector.EMPTY);
    if (first != null && replica.peers().stewards().isLocal(mailbox.id())) {
      host.lost(first.realm(), null, Loss.SESSION_ENDED, mailbox.size());
      replica.write(new Change.Advance(mailbox.id(), mailbox.end(), Progress.NONE));
    }
    if (mailbox.size() > 0) {
      return false;
    }
    replica.table().purge(mailbox);
    return true;
  }

  /**
   * Returns whether no node can bring back what an unused mailbox replaces. A missing member can,
   * so a tombstone then stays for as long as its session would have lasted.
   */
  private boolean isObsolete(Mailbox mailbox, long sinceMillis) {
    if (completeSinceMillis != NEVER) {
      return host.uptimeMillis() - Math.max(sinceMillis, completeSinceMillis) >= PURGE_MILLIS;
    }
    SessionRecord tombstone = mailbox.record();
    return host.uptimeMillis() - sinceMillis >= PURGE_MILLIS
        && (tombstone == null
            || tombstone.sinceMillis() + 1000 * tombstone.expirySeconds() <= host.earliestMillis());
  }
}
