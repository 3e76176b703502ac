package io.starling.kit.report;

import io.starling.administration.AdminCall;
import java.util.Map;

/** Collects one report from all nodes. It waits up to two seconds, so keep it off event loops. */
@FunctionalInterface
public interface ClusterReport {

  /** Passes a query of JSON values to every node, including this one. */
  NodeAnswers ask(Map<String, Object> query);

  default NodeAnswers ask() {
    return ask(Map.of());
  }

  /** Collects the report, and warns an administrator about silent and outdated nodes. */
  default NodeAnswers askFor(AdminCall call) {
    NodeAnswers answers = ask();
    answers.warnings().forEach(call::warn);
    return answers;
  }
}
