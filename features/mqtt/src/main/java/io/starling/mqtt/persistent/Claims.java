package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Environment;
import io.starling.mqtt.persistent.replica.PeerMessage;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Remembers the claims that went to all nodes, so that a replaced connection's will is void. */
public final class Claims {

  /** Far longer than the cluster needs to notice a dead node and publish its wills. */
  static final long VOIDING_MILLIS = 120_000;

  /** While a claim voids wills on any node, all nodes know that it was announced. */
  private static final long MEMORY_MILLIS = VOIDING_MILLIS + 30_000;

  private static final int SIZE_MAX = 200_000;

  /** A claim that is not announced only keeps older ones from being remembered. */
  private record Recent(PeerMessage.Claim claim, long millis, boolean isAnnounced) {}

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
    return recent != null
        && recent.isAnnounced()
        && recent.claim().routerSession() != routerSession
        && environment.uptimeMillis() - recent.millis() < VOIDING_MILLIS;
  }

  /** Returns whether a connection newer than an epoch has claimed an id within some time. */
  boolean isClaimed(long id, long epoch, long withinMillis) {
    Recent recent = byId.get(id);
    return recent != null
        && recent.claim().stamp() > epoch
        && environment.uptimeMillis() - recent.millis() < withinMillis;
  }

  /** Returns whether all nodes remember an earlier claim, which would void the will of this one. */
  boolean followsAnnounced(PeerMessage.Claim claim) {
    Recent known = byId.get(claim.id());
    return known != null && known.isAnnounced() && known.claim().stamp() < claim.stamp();
  }

  /** Returns the announced claim that has replaced a claim, or null. */
  PeerMessage.@Nullable Claim announcedAfter(PeerMessage.Claim claim) {
    Recent known = byId.get(claim.id());
    return known != null && known.isAnnounced() && known.claim().stamp() > claim.stamp()
        ? known.claim()
        : null;
  }

  /** Records a claim that was announced to all nodes. */
  void remember(PeerMessage.Claim claim) {
    Recent known = byId.get(claim.id());
    if (known == null
        || known.claim().stamp() < claim.stamp()
        || (known.claim().stamp() == claim.stamp() && !known.isAnnounced())) {
      add(claim, true);
    }
  }

  /** Discards the earlier claims to an id, even if they arrive later. */
  void forgetBefore(PeerMessage.Claim claim) {
    Recent known = byId.get(claim.id());
    if (known == null || known.claim().stamp() < claim.stamp()) {
      add(claim, false);
    }
  }

  private void add(PeerMessage.Claim claim, boolean isAnnounced) {
    Recent recent = new Recent(claim, environment.uptimeMillis(), isAnnounced);
    byId.put(claim.id(), recent);
    byAge.add(recent);
    expire();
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
  void publishedBlindly(long id, long stamp) {
    if (blindWills.size() == SIZE_MAX) {
      blindWills.remove();
    }
    blindWills.add(new PeerMessage.Claim(id, stamp, 0, false));
  }

  Collection<PeerMessage.Claim> blindWills() {
    return blindWills;
  }

  /** All members have had time to receive the blind wills. */
  void clearBlindWills() {
    blindWills.clear();
  }
}
