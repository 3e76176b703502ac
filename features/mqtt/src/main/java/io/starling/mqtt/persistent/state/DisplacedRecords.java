package io.starling.mqtt.persistent.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The session records that have lost a merge to an earlier user of the same name, until this node
 * knows which of the two users exists. Snapshots include them, so that no node gets such a
 * session's messages without learning of the conflict.
 */
public final class DisplacedRecords {

  private final Map<Long, SessionRecord> byId = new HashMap<>();

  DisplacedRecords() {}

  /** Notes the result of a merge, and returns whether that has displaced a record. */
  boolean merged(long id, SessionRecord one, SessionRecord other, SessionRecord winner) {
    SessionRecord newest = one.hasNewerUserThan(other) ? one : other;
    if (newest.hasNewerUserThan(winner)) {
      byId.merge(id, newest, DisplacedRecords::ofNewestUser);
      return true;
    }
    byId.computeIfPresent(id, (_, lost) -> lost.hasNewerUserThan(winner) ? lost : null);
    return false;
  }

  private static SessionRecord ofNewestUser(SessionRecord one, SessionRecord other) {
    if (one.hasNewerUserThan(other)) {
      return one;
    }
    return other.hasNewerUserThan(one) ? other : one.merge(other);
  }

  /** Returns a session's displaced record, or null. */
  public @Nullable SessionRecord find(long id) {
    return byId.get(id);
  }

  /** Returns whether a queue may belong to another user than its record says. */
  public boolean contains(long id) {
    return byId.containsKey(id);
  }

  /** Returns a copy of the sessions' ids. */
  public List<Long> ids() {
    return List.copyOf(byId.keySet());
  }

  /** Accepts that a record has lost. */
  public void discard(long id) {
    byId.remove(id);
  }
}
