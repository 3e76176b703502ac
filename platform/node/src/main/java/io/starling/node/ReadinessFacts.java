package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.node.data.Readiness;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The inputs of {@link Readiness}. The first two are null on a standalone node. */
record ReadinessFacts(
    @Nullable ClusterNode cluster,
    @Nullable DataMonitor monitor,
    JoinGate gate,
    ClusterData data,
    MemberNews news,
    DiskWatch disk,
    DiskStallWatch stalls)
    implements Readiness.Facts {

  @Override
  public boolean hasReachedCluster() {
    return (cluster == null || cluster.isReady()) && gate.hasJoined();
  }

  @Override
  public boolean hasReplicas() {
    return (monitor == null || monitor.isReady()) && !data.isRebuilding();
  }

  @Override
  public boolean isFenced() {
    return news.isFenced();
  }

  @Override
  public boolean lacksChanges() {
    return cluster != null
        && (cluster.lacksRetainedEvents()
            || cluster.members().stream().anyMatch(it -> !it.self() && lacksStoreOf(it.id())));
  }

  /** A returning member counts as present before its part of the store has arrived. */
  private boolean lacksStoreOf(UUID member) {
    return cluster != null && cluster.isLinkedTo(member) && !cluster.hasCaughtUpWith(member);
  }

  @Override
  public boolean yieldsToOthers() {
    return disk.turnsClientsAway();
  }

  @Override
  public boolean hasStalledDisk() {
    return stalls.turnsClientsAway();
  }
}
