package io.starling.postgres;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Writes this cluster's lease on a table. {@link Ownership} decides whether it may.
 *
 * <p>Threads: confined to one thread, which it blocks.
 */
final class TableLease {

  /** Outlasts the failover between two nodes of the owner. */
  static final Duration LENGTH = Duration.ofSeconds(15);

  static final Duration RENEWAL = Duration.ofSeconds(2);

  /** A living owner renews within this time, even while it waits to retry. */
  private static final Duration RENEWAL_MAX = Duration.ofSeconds(8);

  private final Supplier<String> cluster;
  private final Duration pollInterval;
  private final LongSupplier nanos;
  private long nextRenewal;
  private boolean wasWritten;

  TableLease(Supplier<String> cluster, Duration pollInterval, LongSupplier nanos) {
    this.cluster = cluster;
    this.pollInterval = pollInterval;
    this.nanos = nanos;
    this.nextRenewal = nanos.getAsLong();
  }

  Duration length() {
    return LENGTH.plus(pollInterval);
  }

  Duration renewalMax() {
    return RENEWAL_MAX.plus(pollInterval);
  }

  boolean wasWritten() {
    return wasWritten;
  }

  /** Writes the lease if that is due. Returns false if another transaction has changed it. */
  boolean renew(Table table) throws IOException {
    return !table.owner().isWritable() || nanos.getAsLong() - nextRenewal < 0 || write(table);
  }

  /** Commits at once, so that a failed batch cannot undo the lease. */
  boolean write(Table table) throws IOException {
    boolean isWritten = table.setOwner(cluster.get(), length());
    table.commit();
    nextRenewal = nanos.getAsLong() + RENEWAL.toNanos();
    wasWritten |= isWritten;
    return isWritten;
  }
}
