package io.starling.store;

/** Receives a store's changes: see {@link Store#listen}. */
@FunctionalInterface
public interface Listener {

  /**
   * Called when a change is visible in {@link Store#view()}, before its transaction's future
   * completes. Changes arrive in order, one at a time. A local transaction is on disk by then. A
   * change from another node may be only in memory, if the disk is full or has failed.
   *
   * <p>It runs on the writer thread, so blocking here, even on a transaction, stalls the store. An
   * exception is logged and counted.
   */
  void changed(Commit commit);
}
