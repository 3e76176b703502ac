package io.starling.kit.log;

import java.util.List;

/**
 * Keeps a {@linkplain ReplicaProgress#isLate late} node from delaying confirmations. Another node
 * stands by: it gets the entries too, and takes the late node's place when it has caught up with
 * it. A standby must first answer a question promptly, so a backlog on all links adds no traffic.
 */
final class LateReplicas {

  private LateReplicas() {}

  /** Places the replicas, and leaves out the late nodes if others have as many entries. */
  static List<ReplicaProgress> choose(List<ReplicaProgress> candidates, Quorum quorum) {
    List<ReplicaProgress> regular = place(candidates, quorum);
    if (regular.stream().noneMatch(ReplicaProgress::isLate)) {
      return regular;
    }
    List<ReplicaProgress> prompt =
        place(candidates.stream().filter(it -> it.isAwaited && !it.isLate()).toList(), quorum);
    boolean isAsGood =
        prompt.size() == regular.size() && storedByAll(prompt) >= Math.max(1, storedByAll(regular));
    return isAsGood ? prompt : regular;
  }

  /** Returns the nodes that could replace the late ones among the chosen, or none. */
  static List<ReplicaProgress> standbys(
      List<ReplicaProgress> chosen, List<ReplicaProgress> all, Quorum quorum, long nowNanos) {
    List<ReplicaProgress> candidates =
        all.stream()
            .filter(node -> chosen.contains(node) ? !node.isLate() : node.mayStandBy(nowNanos))
            .toList();
    List<ReplicaProgress> prompt = place(candidates, quorum);
    return prompt.size() < chosen.size()
        ? List.of()
        : prompt.stream().filter(node -> !chosen.contains(node)).toList();
  }

  /** Returns up to which number all of some nodes have the entries. */
  static long storedByAll(List<ReplicaProgress> nodes) {
    return nodes.stream().mapToLong(node -> node.last).min().orElse(Long.MAX_VALUE);
  }

  /** Like {@link #storedByAll} for the nodes that are not late. If all are late, one suffices. */
  static long storedByPrompt(List<ReplicaProgress> nodes) {
    List<ReplicaProgress> prompt = nodes.stream().filter(node -> !node.isLate()).toList();
    return prompt.isEmpty()
        ? nodes.stream().mapToLong(node -> node.last).max().orElse(Long.MAX_VALUE)
        : storedByAll(prompt);
  }

  private static List<ReplicaProgress> place(List<ReplicaProgress> candidates, Quorum quorum) {
    return ReplicaPlacement.choose(candidates, node -> node.node, quorum);
  }
}
