package io.starling.cluster.antientropy;

import io.starling.store.Clock;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the causally stable writes, in rounds. A round starts with the writes that all nodes have.
 * It ends when all nodes have every write that any of them had at its start. No write that is
 * concurrent with the former can then be in flight.
 */
final class CausalStability {

  /**
   * The state at the start of a round.
   *
   * @param nodes the other nodes that take part
   * @param common the writes that all nodes had
   * @param any the writes that at least one node had
   */
  private record Round(Set<UUID> nodes, Clock common, Clock any) {}

  private @Nullable Round round;

  /**
   * Starts or ends a round.
   *
   * @param own this node's clock
   * @param nodes all other nodes
   * @param clocks their last reported clocks
   * @return the stable clock if a round has ended, otherwise null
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
