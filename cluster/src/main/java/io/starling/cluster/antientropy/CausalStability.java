package io.starling.cluster.antientropy;

import io.starling.store.Clock;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what all nodes have seen, in rounds. A round begins with what all have seen by then,
 * and ends when all have seen what any of them had: so nothing is under way any more that was
 * written without knowledge of it.
 */
final class CausalStability {

  /**
   * A round.
   *
   * @param nodes who takes part, but for this one
   * @param common what all had seen when it began
   * @param any what any of them had seen
   */
  private record Round(Set<UUID> nodes, Clock common, Clock any) {}

  private @Nullable Round round;

  /**
   * Looks at what all nodes have now.
   *
   * @param own what this node has seen
   * @param nodes all others
   * @param clocks what they had seen when they were heard of last
   * @return what is settled when a round has ended; otherwise null
   */
  @Nullable Clock next(Clock own, Set<UUID> nodes, Map<UUID, Clock> clocks) {
    if (nodes.isEmpty() || !clocks.keySet().containsAll(nodes)) {
      round = null;
      return null;
    }
    Clock common = own;
    Clock any = own;
    for (UUID node : nodes) {
      Clock clock = clocks.getOrDefault(node, Clock.EMPTY);
      common = common.meet(clock);
      any = any.join(clock);
    }
    Round last = round;
    boolean isSame = last != null && last.nodes.equals(nodes);
    if (last != null && isSame && !common.covers(last.any)) {
      return null;
    }
    round = new Round(Set.copyOf(nodes), common, any);
    return last != null && isSame ? last.common : null;
  }
}
