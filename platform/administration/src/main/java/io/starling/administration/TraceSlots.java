package io.starling.administration;

import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the traces that run through this node. The users of a realm share one limit. In the master
 * realm each user has their own, so an observer cannot lock out an administrator.
 *
 * <p>Threads: safe for all.
 */
final class TraceSlots {

  /** The right to run one trace. Close it once. */
  interface Slot extends AutoCloseable {
    @Override
    void close();
  }

  private record Owner(Uri realm, String user) {}

  private final Uri masterRealm;
  private final int limit;
  private final Map<Owner, Integer> running = new HashMap<>();

  TraceSlots(Uri masterRealm, int limit) {
    this.masterRealm = masterRealm;
    this.limit = limit;
  }

  /**
   * Takes a slot for a caller.
   *
   * @throws AdminException if the caller's realm has no free slot
   */
  synchronized Slot take(Uri realm, String authid) {
    boolean isMaster = realm.equals(masterRealm);
    Owner owner = new Owner(realm, isMaster ? authid : "");
    if (running.getOrDefault(owner, 0) >= limit) {
      throw new AdminException(
          "limit_exceeded",
          (isMaster ? "the user " + authid : "the realm " + realm)
              + " already runs "
              + limit
              + " traces; stop one, or raise limits.traces-per-realm");
    }
    running.merge(owner, 1, Integer::sum);
    return () -> release(owner);
  }

  private synchronized void release(Owner owner) {
    running.computeIfPresent(owner, (_, count) -> count == 1 ? null : count - 1);
  }
}
