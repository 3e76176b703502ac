package io.starling.postgres;

import io.starling.kit.data.ClusterIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this cluster may take rows from a table. The owner renews a lease in the
 * database. Another cluster takes over only if that lease has expired, and if it has never seen the
 * owner at work.
 *
 * <p>Older tables and older releases record no lease. A newcomer then looks for their polls in the
 * database's statistics. A restored cluster also watches a pending row: if the row disappears, the
 * owner is alive.
 *
 * <p>Threads: confined to one thread, which it blocks.
 */
final class Ownership {

  /** Outlasts the failover between two nodes of the owner. */
  static final Duration LEASE = Duration.ofSeconds(15);

  static final Duration RENEWAL = Duration.ofSeconds(2);

  /** A living owner renews within this time, even while it waits to retry. */
  private static final Duration RENEWAL_MAX = Duration.ofSeconds(8);

  /** What a cluster has found out about a table. */
  enum Role {
    UNKNOWN,
    OWNER,
    /** The cluster has seen another owner at work. */
    OUTSIDER,
    /** This single node has seen another process renew the lease under its own id. */
    COPY
  }

  /** This cluster, and what all its nodes remember of the table. */
  interface Cluster {

    ClusterIdentity identity();

    /** Returns whether a member had this cluster id before it joined the others. */
    boolean hasUsed(String id);

    /** Returns whether this node has neither read the table nor met a member since its start. */
    boolean mayBeCopy();

    boolean hasOtherMembers();

    /** Returns whether this node started empty, and may have members that it has not met yet. */
    boolean isForming();

    Role role();

    void setRole(Role role);
  }

  /** Whether rows may be taken. */
  sealed interface Access {

    /** This cluster owns the table. */
    record Granted() implements Access {}

    /** Nothing is wrong, and a later check decides. */
    record Undecided() implements Access {}

    /** The rows are left to another cluster. */
    record Refused(String reason) implements Access {}
  }

  /** The signs of another owner, which have not changed since a time. */
  private record Watch(Table.Owner owner, @Nullable Long row, long sinceNanos) {}

  private final Cluster cluster;
  private final TableName name;
  private final Duration lease;
  private final Duration renewalMax;
  private final LongSupplier nanos;
  private long nextRenewal;
  private boolean hasWritten;
  private boolean hasLooked;
  private boolean hasSeenUnreachableMember;
  private @Nullable Watch watch;

  Ownership(Cluster cluster, TableName name, Duration pollInterval, LongSupplier nanos) {
    this.cluster = cluster;
    this.name = name;
    this.lease = LEASE.plus(pollInterval);
    this.renewalMax = RENEWAL_MAX.plus(pollInterval);
    this.nanos = nanos;
    this.nextRenewal = nanos.getAsLong();
  }

  /** Starts using a new connection. The database may have been down for the owner too. */
  void connected(Table table) throws IOException {
    watch = null;
    if (mayRenew(table.owner())) {
      renew(table); // An outbox that cannot publish still keeps its table.
    }
    table.commit();
  }

  /** Renews or takes the ownership if that is allowed. The caller ends the transaction. */
  Access check(Table table) throws IOException {
    Table.Owner owner = table.owner();
    Role role = cluster.role();
    if (role == Role.COPY) {
      return new Access.Refused(
          "a node with a copy of this data directory reads the table; to move the table to this"
              + " node, stop the other one, then delete this outbox and load it again");
    }
    if (yieldsToMember()) {
      return new Access.Refused(
          "a member that this node has not reached since its start has read the table; connect the"
              + " nodes, or restart this node if that member has stopped");
    }
    if (mayRenew(owner)) {
      return renew(table) ? granted() : new Access.Undecided();
    }
    if (isOurs(owner)) {
      return checkForCopy(table);
    }
    if (role != Role.OUTSIDER && owner.cluster() == null && hasReaderWithoutLease(table)) {
      cluster.setRole(Role.OUTSIDER);
    }
    if (cluster.role() == Role.OUTSIDER) {
      return ownedByAnother(owner);
    }
    boolean isRestored = cluster.identity().isRestored();
    if (owner.cluster() == null && (role == Role.OWNER || !isRestored)) {
      return claim(table);
    }
    Watch unchanged = watch(table);
    if (unchanged == null) {
      cluster.setRole(Role.OUTSIDER);
      return ownedByAnother(owner);
    }
    if (owner.cluster() == null && unchanged.row == null) {
      watch = null;
      return new Access.Undecided();
    }
    boolean hasWaited = !isRestored || nanos.getAsLong() - unchanged.sinceNanos >= lease.toNanos();
    if (!hasWaited) {
      return new Access.Refused(
          "this cluster was restored from a backup, and waits "
              + lease.toSeconds()
              + " s to see whether another cluster reads the table");
    }
    return owner.isExpired() && table.tryLock() ? claim(table) : ownedByAnother(owner);
  }

  /** Looks once. A member of a larger cluster could mistake another member for a stranger. */
  private boolean hasReaderWithoutLease(Table table) throws IOException {
    boolean isNewcomer =
        (cluster.mayBeCopy() && !cluster.hasOtherMembers())
            || (cluster.identity().isRestored() && cluster.role() != Role.OWNER);
    boolean hasReader =
        !hasLooked && isNewcomer && !cluster.isForming() && table.isPolledByAnother();
    hasLooked = true;
    return hasReader;
  }

  /** A valid lease from before this node's start belongs to a crashed process, or to a copy. */
  private Access checkForCopy(Table table) throws IOException {
    Watch unchanged = watch(table);
    if (unchanged == null) {
      if (cluster.hasOtherMembers()) {
        hasSeenUnreachableMember = true; // A stored role would block the other members too.
      } else {
        cluster.setRole(Role.COPY);
      }
      return check(table);
    }
    return nanos.getAsLong() - unchanged.sinceNanos >= renewalMax.toNanos() && table.tryLock()
        ? claim(table)
        : new Access.Refused(
            "this node waits a few seconds to see whether its last process, or a copy, still reads"
                + " the table");
  }

  private boolean yieldsToMember() {
    return hasSeenUnreachableMember && cluster.mayBeCopy();
  }

  private boolean mayRenew(Table.Owner owner) {
    return isOurs(owner)
        && cluster.role() != Role.COPY
        && !yieldsToMember()
        && (hasWritten
            || owner.isExpired()
            || cluster.role() == Role.OUTSIDER
            || !cluster.mayBeCopy());
  }

  /** Returns null if the owner has worked since the last call. */
  private @Nullable Watch watch(Table table) throws IOException {
    Table.Owner owner = table.owner();
    Watch before = watch;
    if (before == null || isOurs(owner) != isOurs(before.owner)) {
      watch = new Watch(owner, table.nextPending(Long.MIN_VALUE).orElse(null), nanos.getAsLong());
    } else if (!Objects.equals(owner.lease(), before.owner.lease())
        || (before.row != null && !table.nextPending(before.row).equals(Optional.of(before.row)))) {
      watch = null;
    }
    return watch;
  }

  private boolean isOurs(Table.Owner owner) {
    String id = owner.cluster();
    return id != null && (id.equals(cluster.identity().id()) || cluster.hasUsed(id));
  }

  private Access claim(Table table) throws IOException {
    Table.Owner owner = table.owner();
    if (!owner.isWritable()) {
      return owner.cluster() == null ? granted() : ownedByAnother(owner);
    }
    return writeLease(table) ? granted() : new Access.Undecided();
  }

  private boolean renew(Table table) throws IOException {
    return !table.owner().isWritable() || nanos.getAsLong() - nextRenewal < 0 || writeLease(table);
  }

  /** Commits at once, so that a failed batch cannot undo the lease. */
  private boolean writeLease(Table table) throws IOException {
    boolean isWritten = table.setOwner(cluster.identity().id(), lease);
    table.commit();
    nextRenewal = nanos.getAsLong() + RENEWAL.toNanos();
    hasWritten |= isWritten;
    return isWritten;
  }

  private Access granted() {
    watch = null;
    if (cluster.role() != Role.OWNER) {
      cluster.setRole(Role.OWNER);
    }
    return new Access.Granted();
  }

  private Access ownedByAnother(Table.Owner owner) {
    String remedy =
        owner.isWritable() || owner.cluster() != null
            ? "run: UPDATE "
                + name.owner().quoted()
                + " SET cluster = '"
                + cluster.identity().id()
                + "'"
            : "stop the other one, then delete this outbox and load it again";
    String problem =
        cluster.role() == Role.OUTSIDER
            ? "this cluster has seen another cluster read the table, and does not take it over by"
                + " itself"
            : "another cluster has the lease on the table";
    return new Access.Refused(problem + "; to move the table to this cluster, " + remedy);
  }

  /** Keeps the table without renewals, for a pause of any length. */
  void reserve(Table table) throws IOException {
    endRenewals(table, null);
  }

  /** Ends the lease now, so that a successor need not wait for it. */
  void release(Table table) throws IOException {
    endRenewals(table, Duration.ZERO);
  }

  private void endRenewals(Table table, @Nullable Duration remaining) throws IOException {
    if (mayRenew(table.owner()) && table.owner().isWritable()) {
      table.setOwner(cluster.identity().id(), remaining);
    }
    table.commit();
  }
}
