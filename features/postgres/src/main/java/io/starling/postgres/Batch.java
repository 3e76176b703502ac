package io.starling.postgres;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows of one transaction, and what became of them. A row without an outcome stays pending. */
final class Batch {

  static final int ROWS_MAX = 1000;

  private static final long MEMORY_MAX = 4 << 20;
  private static final int ERROR_LENGTH_MAX = 1000;

  /** The rows to read and publish. */
  final List<Long> ids = new ArrayList<>();

  /** The rows to delete. */
  final List<Long> done = new ArrayList<>();

  /** The rows to set aside, with their causes. */
  final Map<Long, String> errors = new LinkedHashMap<>();

  /** The bytes that {@link #ids} need while they are published. */
  long memory;

  /** How many of {@link #done} had no effect, because their topics have higher revisions. */
  int superseded;

  /** Why the first pending row has to wait; null if no row was refused. */
  @Nullable String refusal;

  /** Whether a pending row did not fit in memory. */
  private boolean isFull;

  /** Takes as many rows as fit in memory, and sets aside those that can never fit. */
  Batch(List<Table.Size> pending, long messageSize, long itemLimit) {
    for (Table.Size row : pending) {
      // The payload is held as read and as a message. Receiver lists are parsed into sets.
      long needed = 1024 + 2 * row.bytes() + 32 * row.receiverBytes();
      if (row.bytes() > messageSize || needed > itemLimit) {
        String limit = row.bytes() > messageSize ? "limits.message-size" : "the memory budget";
        setAside(row.id(), "the row has " + row.bytes() + " bytes, too many for " + limit);
      } else if (ids.isEmpty() || memory + needed <= Math.min(MEMORY_MAX, itemLimit)) {
        ids.add(row.id());
        memory += needed;
      } else {
        isFull = true;
        break;
      }
    }
  }

  void setAside(long id, String cause) {
    errors.put(id, cause.substring(0, Math.min(cause.length(), ERROR_LENGTH_MAX)));
  }

  /**
   * Returns how many rows the next batch should lock. The number shrinks after a refusal, so that a
   * rate limit does not refuse whole batches. It also shrinks while rows are large, because the
   * database writes a lock even for a row that does not fit.
   */
  int nextRowsMax(int rowsMax) {
    int accepted = isFull ? Math.max(rowsMax / 2, ids.size() + 1) : 2 * rowsMax;
    return Math.clamp(refusal == null ? accepted : done.size() / 2, 1, ROWS_MAX);
  }

  boolean hasProgress() {
    return !done.isEmpty() || !errors.isEmpty();
  }
}
