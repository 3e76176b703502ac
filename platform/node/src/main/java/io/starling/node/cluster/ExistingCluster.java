package io.starling.node.cluster;

import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.kit.report.NodeAnswers;
import io.starling.node.config.NodeSettings;
import io.starling.node.storage.NewDisk;

/**
 * Finds out whether an empty node has reached the cluster that it must join. With {@code
 * node.bootstrap: false}, other empty nodes do not count, because they would form a second cluster.
 *
 * <p>Threads: safe for all.
 */
final class ExistingCluster {

  private static final String HAS_DATA = "data.filled";

  private final boolean isRequired;
  private final NewDisk disk;
  private final NodeReports reports;

  ExistingCluster(NodeSettings settings, NewDisk disk, NodeReports reports) {
    this.isRequired = disk.isNew() && !settings.bootstrap();
    this.disk = disk;
    this.reports = reports;
    reports.addQuery(HAS_DATA, _ -> !disk.isNew());
  }

  /** Explains the wait to an operator. */
  String advice() {
    return (disk.isGated()
            ? "this node has an empty data directory, and refuses applications"
            : "this node has never joined its cluster, and is not ready")
        + " until it reaches "
        + (isRequired
            ? "a node with data; to start a new cluster, set node.bootstrap to true"
            : "a node in cluster.join; to start a new cluster, add this node's own address to that"
                + " list");
  }

  /** Returns whether this node has its cluster's store, or may start a new cluster. It blocks. */
  boolean isReached(ClusterNode cluster) {
    if (isRequired) {
      return cluster.hasCaughtUp() && hasCaughtUpWithData(cluster);
    }
    // The members are read last, because a new member also ends the stranded state.
    return disk.hasMetMember()
        || cluster.hasCaughtUp()
        || (!cluster.isStranded() && cluster.members().size() == 1);
  }

  /** Asks all nodes, and blocks. */
  private boolean hasCaughtUpWithData(ClusterNode cluster) {
    NodeAnswers answers;
    try {
      answers = reports.ask(HAS_DATA);
    } catch (IllegalStateException _) {
      return false; // The next check asks again.
    }
    return cluster.members().stream()
        .filter(member -> cluster.hasCaughtUpWith(member.id()))
        .map(ClusterMember::name)
        .anyMatch(name -> Boolean.TRUE.equals(answers.byNode().get(name)));
  }
}
