package io.starling.node.cluster;

import io.starling.cluster.port.Contact;
import io.starling.cluster.port.MemberListener.Change;
import io.starling.kit.assignment.Fence;
import java.util.HashSet;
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
  private final Successions successions;
  private final Set<UUID> followed = ConcurrentHashMap.newKeySet();

  Witness(Fence fence, BooleanSupplier hasData, Successions successions) {
    this.successions = successions;
    this.fence = fence;
    this.hasData = hasData;
  }

  void linked(Set<UUID> members) {
    followed.addAll(members);
    successions.linksChanged(members, !fence.isClosed() && hasData.getAsBoolean());
  }

  /**
   * Returns the members that the fence need not expect back: those that have stopped, and those
   * that were lost before a linked node joined. Losing that node too does not cut this one off.
   */
  Set<UUID> notExpected(Contact contact) {
    Set<UUID> members = new HashSet<>(contact.stopped());
    if (!fence.isClosed()) {
      members.addAll(successions.lostBefore(contact.linked()));
    }
    return members;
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
