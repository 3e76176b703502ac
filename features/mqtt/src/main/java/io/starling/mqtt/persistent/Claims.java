package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Environment;
import io.starling.mqtt.persistent.replica.PeerMessage;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the recent claims of all nodes, so that the will of a replaced connection is void. */
public final class Claims {

  /** Is far longer than the cluster needs to notice a dead node and publish its wills. */
  private static final long MEMORY_MILLIS = 120_000;

  private static final int SIZE_MAX = 200_000;

  private record Recent(PeerMessage.Claim claim, long millis) {}

  private final Environment environment;
  private final Map<Long, Recent> byId = new ConcurrentHashMap<>();
  private final Queue<Recent> byAge = new ArrayDeque<>();

  /** Wills that were published while a node was missing, as claims without a connection. */
  private final Queue<PeerMessage.Claim> blindWills = new ArrayDeque<>();

  Claims(Environment environment) {
    this.environment = environment;
  }

  /** Returns whether another connection has replaced a router session. Safe for all threads. */
  public boolean isReplaced(long id, long routerSession) {
    Recent recent = byId.get(id);
    return recent != null && recent.claim().routerSession() != routerSession;
  }

  /** Returns whether a connection newer than an epoch has claimed an id within some time. */
  boolean isClaimed(long id, long epoch, long withinMillis) {
    Recent recent = byId.get(id);
    return recent != null
        && recent.claim().stamp() > epoch
        && environment.uptimeMillis() - recent.millis() < withinMillis;
  }

  void remember(PeerMessage.Claim claim) {
    Recent known = byId.get(claim.id());
    if (known == null || known.claim().stamp() < claim.stamp()) {
      Recent recent = new Recent(claim, environment.uptimeMillis());
      byId.put(claim.id(), recent);
      byAge.add(recent);
      expire();
    }
  }

  void expire() {
    long oldest = environment.uptimeMillis() - MEMORY_MILLIS;
    while (byAge.size() > SIZE_MAX || (!byAge.isEmpty() && byAge.element().millis() < oldest)) {
      Recent recent = byAge.remove();
      byId.remove(recent.claim().id(), recent);
    }
  }

  /**
   * Records a will that may have overwritten the status of a connection on a missing node. When
   * that node returns, the claim closes the connection, and the client announces itself again.
   */
  void publishedBlindly(PeerMessage.Claim claim) {
    if (blindWills.size() == SIZE_MAX) {
      blindWills.remove();
    }
    blindWills.add(claim);
  }

  Collection<PeerMessage.Claim> blindWills() {
    return blindWills;
  }

  /** All members have had time to receive the blind wills. */
  void clearBlindWills() {
    blindWills.clear();
  }
}
