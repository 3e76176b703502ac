package io.starling.store;

/** A store's counters, which start at 0 when it opens: see {@link Store#count}. */
public enum StoreCounter {
  /** Transactions written to disk. */
  COMMITS,
  /** Transactions refused because an entry did not have the expected version. */
  CONFLICTS,
  /** Transactions refused because the queue was full or the disk write failed. */
  REFUSALS,
  /** Disk syncs. Fewer than commits, because a batch shares one. */
  SYNCS,
  /** Bytes that were appended to the log. */
  LOG_BYTES,
  /** Checkpoints that were written. */
  CHECKPOINTS,
  /** Checkpoints that could not be written; the next attempt follows when the log has grown. */
  CHECKPOINT_FAILURES,
  /** Entries that expired. */
  EXPIRED,
  /** Entries repaired because they differed from other nodes although no write was missing. */
  HEALED,
  /** Exceptions thrown by listeners. */
  LISTENER_FAILURES,
  /** 1 if opening truncated a torn write, as left by a power cut or a kill. */
  TORN_TAILS,
  /** 1 if opening truncated the log because of damage. */
  DAMAGE_CUT_OFF,
  /** Unreadable checkpoints that were skipped when opening. */
  SPOILED_CHECKPOINTS
}
