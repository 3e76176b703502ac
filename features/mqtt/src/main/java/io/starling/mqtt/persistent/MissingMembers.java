package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Peers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides how long expiry waits for missing members, which can have a session's client. It uses
 * only the monotonic clock.
 */
final class MissingMembers {

  /** After this time, a missing member is probably dead, and expiry continues without it. */
  private static final long PATIENCE_MILLIS = 3_600_000;

  /** A restart is no reason for an alarm. */
  private static final long ALARM_MILLIS = 60_000;

  /** Lets a member that has returned report the clients that stayed connected to it. */
  private static final long RETURN_MILLIS = 5000;

  private static final long NEVER = Long.MAX_VALUE;

  private final Host host;
  private final Peers peers;
  private final Map<String, Long> lostMillis = new HashMap<>();
  private List<String> present = List.of();
  private long incompleteSinceMillis = NEVER;
  private long returnedMillis = -RETURN_MILLIS;
  private volatile boolean isProlonged;

  MissingMembers(Host host, Peers peers) {
    this.host = host;
    this.peers = peers;
  }

  /** Called every second. */
  void tick() {
    long now = host.uptimeMillis();
    List<String> before = present;
    present = peers.names();
    before.stream()
        .filter(name -> !present.contains(name))
        .forEach(name -> lostMillis.put(name, now));
    if (lostMillis.keySet().removeIf(present::contains)
        || (peers.isComplete() && incompleteSinceMillis != NEVER)) {
      returnedMillis = now;
    }
    if (peers.isComplete()) {
      lostMillis.clear();
      incompleteSinceMillis = NEVER;
    } else {
      incompleteSinceMillis = Math.min(incompleteSinceMillis, now);
    }
    isProlonged = now - incompleteSinceMillis >= ALARM_MILLIS;
  }

  /**
   * Returns whether sessions can expire. An isolated node expires none, because its clock alone
   * would then delete data on the other nodes.
   */
  boolean allowExpiry() {
    if (host.uptimeMillis() - returnedMillis < RETURN_MILLIS) {
      return false;
    }
    long latestLoss = lostMillis.values().stream().reduce(incompleteSinceMillis, Math::max);
    return peers.isComplete()
        || (!peers.isAlone() && host.uptimeMillis() - latestLoss >= PATIENCE_MILLIS);
  }

  /** Returns whether a member has been missing for a minute. Safe for all threads. */
  boolean isProlonged() {
    return isProlonged;
  }
}
