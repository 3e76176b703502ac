package io.starling.node.cluster;

import io.starling.cluster.port.MemberListener.Change;
import io.starling.kit.assignment.Fence;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Remembers the members that this process has followed until they went down. It has everything that
 * they had shared by then. That is not so for a member that went down while this node was stopped,
 * paused, cut off from most members, or still fetching its data.
 *
 * <p>Threads: safe for all.
 */
final class Witness {

  private final Fence fence;
  private final BooleanSupplier hasData;
  private final Set<UUID> followed = ConcurrentHashMap.newKeySet();

  Witness(Fence fence, BooleanSupplier hasData) {
    this.fence = fence;
    this.hasData = hasData;
  }

  void linked(Set<UUID> members) {
    followed.addAll(members);
  }

  void changed(Change change, UUID member) {
    if (change == Change.GONE
        || (change == Change.DOWN && (fence.isClosed() || !hasData.getAsBoolean()))) {
      followed.remove(member);
    }
  }

  /** A member shows as down a moment before {@link #changed}, so a fenced node vouches for none. */
  boolean hasFollowed(UUID member) {
    return followed.contains(member) && !fence.isClosed();
  }
}
