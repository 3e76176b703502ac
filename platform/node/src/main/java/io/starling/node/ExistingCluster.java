package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.kit.report.NodeAnswers;
import io.starling.node.config.NodeSettings;

/**
 * Finds out whether an empty node has reached the cluster that it must join. Any other link could
 * lead to more empty nodes, which would form a second cluster.
 *
 * <p>Threads: safe for all.
 */
final class ExistingCluster {

  static final String WAITING =
      "this node has an empty data directory, and is not ready until it reaches a node with data;"
          + " to start a new cluster, set node.bootstrap to true";

  private static final String HAS_DATA = "data.filled";

  private final boolean isRequired;
  private final NodeReports reports;

  ExistingCluster(NodeSettings settings, NewDisk disk, NodeReports reports) {
    this.isRequired = disk.isNew() && !settings.bootstrap();
    this.reports = reports;
    reports.addQuery(HAS_DATA, _ -> !disk.isNew());
  }

  /** Returns whether this node started empty, and must not start a new cluster. */
  boolean isRequired() {
    return isRequired;
  }

  /** Asks all nodes, and blocks. An older version cannot answer, and is assumed to have data. */
  boolean isReached(ClusterNode cluster) {
    NodeAnswers answers;
    try {
      answers = reports.ask(HAS_DATA);
    } catch (IllegalStateException _) {
      return false; // The next check asks again.
    }
    return cluster.members().stream()
        .filter(member -> cluster.hasCaughtUpWith(member.id()))
        .map(ClusterMember::name)
        .anyMatch(
            name ->
                Boolean.TRUE.equals(answers.byNode().get(name))
                    || answers.outdated().contains(name));
  }
}
