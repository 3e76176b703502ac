package io.starling.postgres;

import io.starling.kit.data.ClusterIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides whether this cluster may take rows from a table. The owner renews a lease in the
 * database. Another cluster takes over only if that lease has expired, and if it has never seen the
 * owner at work.
 *
 * <p>A table can lack the columns of the lease. A newcomer then looks for the owner's polls in the
 * database's statistics. A restored cluster also watches a pending row: if the row disappears, the
 * owner is alive.
 *
 * <p>Threads: confined to one thread, which it blocks.
 */
final class Ownership {

  /** This cluster's relation to a table. */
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

  private final Cluster cluster;
  private final TableName name;
  private final TableLease lease;
  private final OwnerWatch watch;
  private boolean hasLooked;
  private boolean hasSeenUnreachableMember;

  Ownership(Cluster cluster, TableName name, Duration pollInterval, LongSupplier nanos) {
    this.cluster = cluster;
    this.name = name;
    this.lease = new TableLease(() -> cluster.identity().id(), pollInterval, nanos);
    this.watch = new OwnerWatch(this::isOurs, nanos);
  }

  /** Starts using a new connection. The database may have been down for the owner too. */
  void connected(Table table) throws IOException {
    watch.reset();
    if (mayRenew(table.owner())) {
      lease.renew(table); // An outbox that cannot publish still keeps its table.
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
      return lease.renew(table) ? granted() : new Access.Undecided();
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
    if (watch.seesWork(table)) {
      cluster.setRole(Role.OUTSIDER);
      return ownedByAnother(owner);
    }
    if (owner.cluster() == null && !watch.hasRow()) {
      watch.reset();
      return new Access.Undecided();
    }
    if (isRestored && !watch.hasLasted(lease.length())) {
      return new Access.Refused(
          "this cluster was restored from a backup, and waits "
              + lease.length().toSeconds()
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
    if (watch.seesWork(table)) {
      if (cluster.hasOtherMembers()) {
        hasSeenUnreachableMember = true; // A stored role would block the other members too.
      } else {
        cluster.setRole(Role.COPY);
      }
      return check(table);
    }
    return watch.hasLasted(lease.renewalMax()) && table.tryLock()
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
        && (lease.wasWritten()
            || owner.isExpired()
            || cluster.role() == Role.OUTSIDER
            || !cluster.mayBeCopy());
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
    return lease.write(table) ? granted() : new Access.Undecided();
  }

  private Access granted() {
    watch.reset();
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

  /**
   * Keeps the table without renewals, for a pause of any length. Returns false if a later attempt
   * is needed, as while the lease of a crashed process lasts.
   */
  boolean reserve(Table table) throws IOException {
    boolean isDone =
        !hasLease(table)
            || table.owner().isReserved()
            || (mayRenew(table.owner()) && table.setOwner(cluster.identity().id(), null));
    table.commit();
    return isDone;
  }

  /** Ends the lease now, so that a successor need not wait for it. */
  void release(Table table) throws IOException {
    if (hasLease(table) && mayRenew(table.owner())) {
      table.setOwner(cluster.identity().id(), Duration.ZERO);
    }
    table.commit();
  }

  private boolean hasLease(Table table) throws IOException {
    return cluster.role() != Role.COPY
        && table.isClaimed()
        && isOurs(table.owner())
        && table.owner().isWritable();
  }
}
