package io.starling.node.features;

import io.starling.administration.Explainer;
import io.starling.kit.Feature;
import io.starling.node.cluster.NodeReports;
import io.starling.node.config.NodeSettings;
import java.util.List;
import java.util.Map;

/** Reports to {@code doctor} the members that still have {@code node.bootstrap} set. */
final class SecondClusterRisk implements Feature, Explainer {

  private static final String REPORT = "node.may_bootstrap";

  private final NodeReports reports;

  SecondClusterRisk(NodeSettings settings, NodeReports reports) {
    this.reports = reports;
    reports.addQuery(REPORT, _ -> Boolean.TRUE.equals(settings.bootstrap()));
  }

  @Override
  public Explainer explainer() {
    return this;
  }

  @Override
  public List<String> risks() {
    if (reports.memberNames().size() == 1) {
      return List.of();
    }
    List<String> members =
        reports.ask(REPORT).byNode().entrySet().stream()
            .filter(answer -> Boolean.TRUE.equals(answer.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    return members.isEmpty()
        ? List.of()
        : List.of(
            "node.bootstrap is true on "
                + String.join(", ", members)
                + ", which could start a second cluster with an empty disk; remove the setting,"
                + " which applies from the next start");
  }
}
