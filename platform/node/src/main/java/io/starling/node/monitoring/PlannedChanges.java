package io.starling.node.monitoring;

import io.starling.cluster.port.ClusterMember;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Decides whether a planned change of the cluster is under way: a member has recently joined, left
 * or announced its shutdown, and no member is down for another reason or for longer.
 *
 * <p>Threads: belongs to the alarms' thread.
 */
public final class PlannedChanges {

  /** The time that a restart, or the copying of replicas after it, may take. */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  private List<UUID> up = List.of();
  private Map<UUID, Long> downSince = Map.of();
  private long endNanos;

  /** Call it once a second, with the members and those that have announced their shutdown. */
  public boolean isUnderWay(List<ClusterMember> members, Set<UUID> shutDown, long now) {
    List<UUID> upNow = members.stream().filter(ClusterMember::up).map(ClusterMember::id).toList();
    if (!upNow.equals(up)) {
      up = upNow;
      endNanos = now + PATIENCE.toNanos();
    }
    Map<UUID, Long> down = new HashMap<>();
    for (ClusterMember member : members) {
      if (!member.up() && !member.replaced()) {
        down.put(member.id(), downSince.getOrDefault(member.id(), now));
      }
    }
    downSince = down;
    return endNanos - now > 0
        && shutDown.containsAll(down.keySet())
        && down.values().stream().allMatch(since -> now - since < PATIENCE.toNanos());
  }
}
