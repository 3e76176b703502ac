package io.starling.kit.report;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One report from all nodes of the cluster.
 *
 * @param byNode each node's report, sorted by node name
 * @param silent the nodes that were asked, but did not answer in time
 * @param outdated the nodes whose version does not have this report
 * @param offline the members that were not asked, because this node has no link to them
 */
public record NodeAnswers(
    Map<String, Object> byNode, List<String> silent, List<String> outdated, List<String> offline) {

  /** Returns the answer of a node that is alone. */
  public static NodeAnswers of(String node, Object report) {
    return new NodeAnswers(Map.of(node, report), List.of(), List.of(), List.of());
  }

  /** Returns one warning for each silent or outdated node, for {@code AdminCall.warn}. */
  public List<String> warnings() {
    return Stream.concat(
            silent.stream().map(node -> "node " + node + " did not answer, so it is not included"),
            outdated.stream()
                .map(
                    node ->
                        "node "
                            + node
                            + " runs an older version and is not included; ask it directly"))
        .toList();
  }
}
