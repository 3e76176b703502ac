package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.PeerMessage.Claim;
import io.starling.mqtt.persistent.replica.Replica;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * The claims of this node's closed connections, while a successor must still wait for this node.
 * That lasts until all nodes have the connection's last changes, and until the node that guards its
 * will has had time to learn of its end.
 */
final class ReleasedClaims {

  private static final long LINGER_MILLIS = 10_000;

  private record Released(Claim claim, long millis) {}

  private final Replica replica;
  private final Consumer<Claim> obsolete;
  private final Runnable lagging;
  private final Queue<Released> lingering = new ArrayDeque<>();
  private boolean isReplicating;

  /**
   * Creates an empty list.
   *
   * @param obsolete gets each claim that leaves the list
   * @param lagging runs before claims leave the list although some node lacks their changes
   */
  ReleasedClaims(Replica replica, Consumer<Claim> obsolete, Runnable lagging) {
    this.lagging = lagging;
    this.replica = replica;
    this.obsolete = obsolete;
  }

  void add(Claim claim) {
    lingering.add(new Released(claim, replica.environment().uptimeMillis()));
  }

  List<Claim> all() {
    return lingering.stream().map(Released::claim).toList();
  }

  /** Called every second. */
  void tick() {
    long latest = replica.environment().uptimeMillis() - LINGER_MILLIS;
    if (isReplicating || !hasUpTo(latest)) {
      return;
    }
    isReplicating = true;
    replica.whenSpread(
        hasSucceeded -> {
          isReplicating = false;
          if (!hasSucceeded) {
            lagging.run();
          }
          removeUpTo(latest);
        });
  }

  private boolean hasUpTo(long millis) {
    return !lingering.isEmpty() && lingering.element().millis() <= millis;
  }

  private void removeUpTo(long millis) {
    while (hasUpTo(millis)) {
      obsolete.accept(lingering.remove().claim());
    }
  }
}
