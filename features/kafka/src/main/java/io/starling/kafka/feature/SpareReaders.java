package io.starling.kafka.feature;

import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.report.ClusterReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the rules that other nodes can read while this node's disk is full. Room alone is not
 * enough, because another node may lack the rule's connection, or fail to use it.
 *
 * <p>Threads: {@link #setNodes} is safe for all; one thread calls {@link #find}.
 */
final class SpareReaders {

  private final String self;
  private final ClusterReport workingReaders;

  /** Each node's latest report. One late answer must not move any partition. */
  private final Map<String, Object> reports = new HashMap<>();

  private volatile LiveNodes nodes;

  /** Takes a report of each node's {@link BrokerBridge#workingReaders}. */
  SpareReaders(String self, ClusterReport workingReaders) {
    this.self = self;
    this.workingReaders = workingReaders;
    this.nodes = LiveNodes.of(Set.of(self));
  }

  void setNodes(LiveNodes live) {
    nodes = live;
  }

  /** Returns the working readers of the nodes with room; none while this node has room itself. */
  Set<String> find() {
    LiveNodes live = nodes;
    if (!live.full().contains(self)) {
      reports.clear();
      return Set.of();
    }
    reports.putAll(workingReaders.ask().byNode());
    reports.keySet().removeIf(node -> !live.all().contains(node) || live.full().contains(node));
    return reports.values().stream()
        .flatMap(readers -> ((List<?>) readers).stream())
        .map(String::valueOf)
        .collect(Collectors.toSet());
  }
}
