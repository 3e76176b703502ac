package io.starling.node.monitoring;

import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.ClusterStatus.Member;
import io.starling.cluster.port.ClusterStatus.Problem;
import io.starling.cluster.port.ClusterStatus.Problem.Kind;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The alarm conditions for the other nodes of the cluster, and the links to them. */
public final class ClusterConditions {

  private final ClusterNode cluster;

  private ClusterConditions(ClusterNode cluster) {
    this.cluster = cluster;
  }

  public static List<Condition> of(ClusterNode cluster) {
    ClusterConditions conditions = new ClusterConditions(cluster);
    List<Condition> all = new ArrayList<>();
    all.add(conditions.condition("node_down", Severity.CRITICAL, conditions::down));
    all.add(conditions.condition("node_refused", Severity.WARNING, conditions::refused));
    for (Kind kind : Kind.values()) {
      all.add(
          conditions.condition(
              kind.name().toLowerCase(Locale.ROOT),
              kind == Kind.LINK_DOWN ? Severity.CRITICAL : Severity.WARNING,
              () -> conditions.problems(kind)));
    }
    return all;
  }

  /** Returns the names of the members that are down, or out of this node's reach. */
  public static List<String> absent(ClusterNode cluster) {
    List<String> absent = new ArrayList<>(cluster.routes().outOfReach());
    cluster.members().stream()
        .filter(each -> !each.up() && !each.replaced())
        .forEach(each -> absent.add(each.name()));
    return absent;
  }

  /** Raises nothing while the node is joining, because it has not met the others yet. */
  private Condition condition(String name, Severity severity, Supplier<Map<String, String>> wrong) {
    return new Condition(name, severity, () -> cluster.isReady() ? wrong.get() : Map.of());
  }

  private Map<String, String> down() {
    Map<String, String> down = new TreeMap<>();
    for (ClusterMember member : cluster.members()) {
      if (!member.up() && !member.replaced()) {
        String name = member.name();
        down.put(
            name,
            "node "
                + name
                + " is down: start it. If it will not return, run: "
                + member.forgetCommand(cluster.members()));
      }
    }
    return down;
  }

  private Map<String, String> refused() {
    Map<String, String> refused = new TreeMap<>();
    for (Member member : cluster.status().members()) {
      if (member.refused() != null) {
        refused.put(member.name(), member.refused());
      }
    }
    return refused;
  }

  private Map<String, String> problems(Kind kind) {
    Map<String, String> texts = new TreeMap<>();
    for (Problem problem : cluster.status().problems()) {
      if (problem.kind() == kind) {
        texts.put(problem.node(), problem.text());
      }
    }
    return texts;
  }
}
