package io.starling.router.quota;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The usage of each user or address. An entry outlives its sessions until its buckets have
 * refilled, so reconnecting does not reset a rate limit.
 *
 * <p>Threads: safe for all.
 */
public final class Parties {

  private final ConcurrentMap<String, Party> parties = new ConcurrentHashMap<>();

  public Parties() {}

  /** Adds a session. */
  Party enter(String name, long now) {
    return parties.compute(
        name,
        (_, present) -> {
          Party party = present == null ? new Party(name, now) : present;
          party.sessions++;
          return party;
        });
  }

  /**
   * Removes a session.
   *
   * @return the nanoseconds after which {@link #forget} must be called, or 0 if it need not be
   */
  long leave(Party party, long now) {
    return drop(party, 1, now);
  }

  /**
   * Removes a party if it has no session and its buckets are full.
   *
   * @return the nanoseconds after which this must be called again, or 0 if it need not be
   */
  long forget(Party party, long now) {
    return drop(party, 0, now);
  }

  private long drop(Party party, int sessions, long now) {
    long[] later = {0};
    parties.computeIfPresent(
        party.name,
        (_, present) -> {
          if (!present.equals(party)) {
            return present;
          }
          party.sessions -= sessions;
          long owed = party.sessions == 0 ? party.untilFull(now) : 0;
          // One timer is enough, however often a client reconnects.
          if (sessions == 0 || !party.hasTimer) {
            later[0] = owed;
            party.hasTimer = owed > 0;
          }
          return party.sessions == 0 && owed == 0 ? null : party;
        });
    return later[0];
  }

  public int size() {
    return parties.size();
  }
}
