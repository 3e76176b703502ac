package io.starling.node.features;

import io.starling.cluster.ClusterNode;
import io.starling.node.cluster.ClusterStage;
import io.starling.node.data.Readiness;
import io.starling.node.storage.LocalData;

/** The inputs of {@link Readiness}. */
record ReadinessFacts(LocalData data, ClusterStage cluster, DiskWatch disk, DiskStallWatch stalls)
    implements Readiness.Facts {

  @Override
  public boolean hasReachedCluster() {
    return (cluster.node() == null || cluster.node().isReady()) && cluster.gate().hasJoined();
  }

  @Override
  public boolean hasReplicas() {
    return (cluster.monitor() == null || cluster.monitor().isReady()) && !data.isRebuilding();
  }

  @Override
  public boolean isFenced() {
    return cluster.news().isFenced();
  }

  /** A returning member counts as present before its part of the store has arrived. */
  @Override
  public boolean lacksChanges() {
    ClusterNode node = cluster.node();
    return node != null
        && (node.lacksRetainedEvents()
            || node.members().stream()
                .filter(it -> !it.self())
                .anyMatch(it -> node.isLinkedTo(it.id()) && !node.hasCaughtUpWith(it.id())));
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
