package io.starling.postgres;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A connection to an outbox table. The first request starts a transaction, and nothing outlasts
 * that transaction, so a pool can share the server's connection. Errors contain no password.
 *
 * <p>The database records the first realm that uses a table. Every request for another realm fails,
 * whichever address or pool it comes through.
 *
 * <p>Threads: confined to one thread. Requests block.
 */
public interface Table extends AutoCloseable {

  /** The database aborts a transaction that is idle for this long, such as a frozen node's. */
  Duration SILENCE_MAX = Duration.ofSeconds(30);

  /** Rows are counted up to this number. */
  int COUNT_MAX = 100_000;

  /** The size of a pending row, and of its receiver lists alone. */
  record Size(long id, long bytes, long receiverBytes) {}

  /** The numbers of pending and failed rows, and the age of the first pending row. */
  record Counts(long pending, long failed, long oldestPendingSeconds) {}

  /**
   * The cluster that the database has recorded as the table's reader.
   *
   * @param cluster null if there is none, or if the table has no column for it
   * @param lease changes with each renewal
   * @param isWritable false if the columns or the privilege to update them are missing
   */
  record Owner(
      @Nullable String cluster, @Nullable String lease, boolean isExpired, boolean isWritable) {

    boolean isReserved() {
      return "infinity".equals(lease);
    }
  }

  /** Returns the host that this connection uses. */
  DatabaseUrl.Server server();

  /** Returns whether a request has waited too long for its answer. Any thread can call this. */
  boolean isOverdue(long nowNanos);

  /** Returns whether any realm has used the table. It does not claim the table. */
  boolean isClaimed() throws IOException;

  /**
   * Returns false if no row is pending. It is one small request between transactions, and does not
   * check the realm.
   */
  boolean mayHaveRows() throws IOException;

  /** Returns the {@link TableName#WIDE_ROLES} that can use one of the two tables. */
  List<String> wideRoles() throws IOException;

  /** Returns the owner at the start of the transaction. */
  Owner owner() throws IOException;

  /**
   * Replaces the {@link #owner}, or returns false if another transaction has changed it.
   *
   * @param lease counts from now, on the database's clock; null for no end
   */
  boolean setOwner(String cluster, @Nullable Duration lease) throws IOException;

  /** Returns whether another connection keeps polling the table. It can take three seconds. */
  boolean isPolledByAnother() throws IOException;

  /** Returns the lowest id of a pending row, starting at an id. It takes no lock. */
  Optional<Long> nextPending(long firstId) throws IOException;

  /** Becomes the table's only reader, or returns false if there is another. */
  boolean tryLock() throws IOException;

  /** Locks the pending rows with the lowest ids, and returns their sizes in order. */
  List<Size> peek(int rowsMax) throws IOException;

  /** Reads rows, in the order of their ids. */
  List<Row> read(List<Long> ids) throws IOException;

  /** Deletes rows. */
  void delete(List<Long> ids) throws IOException;

  /** Marks rows as failed, each with its cause. */
  void setAside(Map<Long, String> errors) throws IOException;

  /** Counts the rows. */
  Counts count() throws IOException;

  /** Returns the first failed rows after an id, without their payloads. */
  List<Map<String, Object>> failed(long afterId, int limit) throws IOException;

  /** Makes the failed rows in a range of ids pending again, and returns their number. */
  long retry(long firstId, long lastId) throws IOException;

  /** Ends the transaction, which releases all locks. */
  void commit() throws IOException;

  /** Disconnects, which rolls an open transaction back. */
  @Override
  void close() throws IOException;
}
