package io.starling.router.heap;

/**
 * A session, a pending login or a holder in a realm, which pays for the memory that the node keeps
 * for it.
 */
public interface Account {

  /** Charges bytes. Returns false, and charges nothing, if the account has no room for them. */
  boolean keep(long bytes);

  /** Releases bytes that were charged. */
  void letGo(long bytes);
}
