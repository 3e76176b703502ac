package io.starling.node.cluster;

import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.kit.report.NodeAnswers;
import io.starling.node.config.NodeSettings;
import io.starling.node.storage.NewDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether an empty node has reached its cluster, or may start a new one.
 *
 * <p>Any node that has not answered may hold the cluster's data. Empty nodes therefore start a
 * cluster only when none of them misses a node. {@code node.bootstrap} overrides that rule.
 *
 * <p>Threads: safe for all.
 */
final class ExistingCluster {

  private static final String HAS_DATA = "data.filled";
  private static final String MISSING = "cluster.missing";

  private final NodeSettings settings;
  private final NewDisk disk;
  private final ClusterNode cluster;
  private final NodeReports reports;

  /** The nodes that the last check has missed, including those that other empty nodes miss. */
  private volatile Set<String> awaited = Set.of();

  ExistingCluster(NodeSettings settings, NewDisk disk, ClusterNode cluster, NodeReports reports) {
    this.settings = settings;
    this.disk = disk;
    this.cluster = cluster;
    this.reports = reports;
    reports.addQuery(HAS_DATA, _ -> !disk.isNew());
    reports.addQuery(MISSING, _ -> missing());
  }

  /** Explains the wait to an operator. */
  String advice() {
    String state =
        disk.isGated()
            ? "this node has an empty data directory, and refuses applications"
            : "this node has never joined its cluster, and is not ready";
    String wait =
        awaited.isEmpty() ? "" : ", or until these have answered: " + String.join(", ", awaited);
    String override =
        cluster.joinsOnlyOthers()
            ? "add this node's own address to cluster.join, and start it"
            : "start one node";
    return state
        + " until it reaches a node with data"
        + wait
        + "; to start a new cluster now, "
        + override
        + " once with node.bootstrap=true";
  }

  /** Returns whether this node has its cluster's store, or may start a new cluster. It blocks. */
  boolean isReached() {
    try {
      Boolean bootstrap = settings.bootstrap();
      if (bootstrap == null) {
        return disk.hasMetMember() || hasCaughtUpWithData() || missesNoNode();
      }
      return bootstrap
          ? disk.hasMetMember() || cluster.hasCaughtUp() || isAloneAndListed()
          : hasCaughtUpWithData();
    } catch (IllegalStateException _) {
      return false; // The next check asks the other nodes again.
    }
  }

  /** Returns whether this node starts a cluster only together with all others. */
  boolean needsAgreement() {
    return settings.bootstrap() == null;
  }

  /** Returns whether this node itself misses no node. The others may still miss one. */
  boolean hasFetchedAll() {
    return missing().isEmpty();
  }

  private boolean isAloneAndListed() {
    return !cluster.joinsOnlyOthers() && otherMembers().stream().noneMatch(ClusterMember::up);
  }

  /** One node with data is not enough, because it may have been empty when this node caught up. */
  private boolean hasCaughtUpWithData() {
    if (!cluster.hasCaughtUp()) {
      return false;
    }
    NodeAnswers answers = reports.ask(HAS_DATA);
    List<ClusterMember> filled =
        otherMembers().stream()
            .filter(it -> it.up() && Boolean.TRUE.equals(answers.byNode().get(it.name())))
            .toList();
    return !filled.isEmpty() && filled.stream().allMatch(it -> cluster.hasCaughtUpWith(it.id()));
  }

  private boolean missesNoNode() {
    Set<String> all = new TreeSet<>(missing());
    if (cluster.hasCaughtUp()) {
      NodeAnswers answers = reports.ask(MISSING);
      all.addAll(answers.silent());
      for (Object answer : answers.byNode().values()) {
        if (answer instanceof List<?> nodes) {
          nodes.forEach(node -> all.add(String.valueOf(node)));
        }
      }
    }
    awaited = all;
    return all.isEmpty();
  }

  /** Returns the addresses and members whose stores this node has not fetched. */
  private List<String> missing() {
    List<String> missing = new ArrayList<>(cluster.unansweredAddresses());
    int present = 1;
    for (ClusterMember member : otherMembers()) {
      if (member.up() && cluster.hasCaughtUpWith(member.id())) {
        present++;
      } else {
        missing.add(member.name());
      }
    }
    int wanted = settings.bootstrapNodes();
    if (present < wanted) {
      missing.add((wanted - present) + " more of " + wanted + " nodes (node.bootstrap-nodes)");
    }
    return missing;
  }

  private List<ClusterMember> otherMembers() {
    return cluster.members().stream().filter(it -> !it.self() && !it.replaced()).toList();
  }
}
