package io.starling.kit;

import io.starling.kit.report.ClusterReport;
import java.util.Map;
import java.util.function.Function;

/** Collects reports from all nodes. */
public interface ClusterReports {

  /**
   * Adds a report, which this node creates from a query. Queries and reports consist of JSON
   * values. Call it in the feature's constructor: a node without the report counts as outdated.
   */
  ClusterReport add(String name, Function<Map<?, ?>, Object> report);
}
