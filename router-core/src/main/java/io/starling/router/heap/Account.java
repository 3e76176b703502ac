package io.starling.router.heap;

/** Pays for memory that the node keeps for a session, a pending login or a realm's data. */
public interface Account {

  /** Charges bytes. Returns false, and charges nothing, if the account has no room for them. */
  boolean keep(long bytes);

  /** Releases bytes that were charged. */
  void letGo(long bytes);
}
