package io.starling.kit;

import io.starling.kit.report.NodeAnswers;
import java.util.Map;
import java.util.function.Function;

/** Collects reports from all nodes. */
public interface ClusterReports {

  /**
   * Collects one of the {@linkplain Feature#reports reports} from all nodes. It waits up to two
   * seconds for them, so never call it on an event loop.
   */
  NodeAnswers ask(String report);

  /**
   * Adds a report that takes parameters, and returns the function that collects it from all nodes,
   * as {@link #ask} does. Parameters and reports consist of JSON values.
   */
  Function<Map<String, Object>, NodeAnswers> addQuery(
      String name, Function<Map<?, ?>, Object> report);
}
