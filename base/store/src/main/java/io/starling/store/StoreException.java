package io.starling.store;

import org.jspecify.annotations.Nullable;

/** The exception with which a failed transaction's future completes. */
public abstract sealed class StoreException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private StoreException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** An entry does not have the expected version. Nothing was changed. */
  public static final class Conflict extends StoreException {

    private static final long serialVersionUID = 1;

    Conflict(Key key, long expected, long found) {
      super(key + " has version " + found + ", the transaction expected " + expected, null);
    }
  }

  /**
   * The disk write failed, usually because the disk is full. Nothing was changed, and the
   * transaction can be retried.
   */
  public static final class NotWritten extends StoreException {

    private static final long serialVersionUID = 1;

    NotWritten(Throwable cause) {
      super("the transaction could not be written to disk: " + cause, cause);
    }
  }

  /**
   * The disk failed, and its contents are unknown. Only reopening the store shows whether the
   * transaction was stored. Until then, the store refuses transactions, and reads return the
   * confirmed state.
   */
  public static final class Failed extends StoreException {

    private static final long serialVersionUID = 1;

    Failed(Throwable cause) {
      super("the store has failed and must be opened again: " + cause, cause);
    }
  }

  /** The write queue is full ({@link StoreSettings#pendingBytesMax}). Nothing was changed. */
  public static final class Busy extends StoreException {

    private static final long serialVersionUID = 1;

    Busy(long pendingBytes, long pendingBytesMax) {
      super(
          pendingBytes + " bytes are waiting to be written, and the limit is " + pendingBytesMax,
          null);
    }
  }

  /** The store is closed. Nothing was changed. */
  public static final class Closed extends StoreException {

    private static final long serialVersionUID = 1;

    Closed() {
      super("the store is closed", null);
    }
  }
}
