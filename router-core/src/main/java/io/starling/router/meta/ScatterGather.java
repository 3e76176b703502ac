package io.starling.router.meta;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the nodes that answer a built-in procedure in a cluster, and merges their results. Each
 * partial result is what the procedure returns on one node alone.
 */
public sealed interface ScatterGather {

  /** This node answers alone. */
  ScatterGather HERE = new Here();

  /** The sum of all nodes' numbers. */
  ScatterGather SUM =
      new All((call, parts) -> parts.stream().mapToLong(ScatterGather::number).sum());

  /** The ids of all nodes, or the requested page of them. */
  ScatterGather IDS =
      new All(
          (call, parts) -> Page.of(call).ofParts(parts.stream().map(ScatterGather::ids).toList()));

  /** See {@link #HERE}. */
  record Here() implements ScatterGather {}

  /**
   * A session's node is asked.
   *
   * @param argument the index of the session id among the arguments
   */
  record Home(int argument) implements ScatterGather {}

  /** All nodes are asked. */
  record All(Fold fold) implements ScatterGather {}

  /** Merges the results of all nodes. */
  interface Fold {

    Object of(MetaCall call, List<@Nullable Object> parts);
  }

  private static long number(@Nullable Object part) {
    return part instanceof Number number ? number.longValue() : 0;
  }

  private static List<Long> ids(@Nullable Object part) {
    List<Long> ids = new ArrayList<>();
    if (part instanceof List<?> list) {
      list.forEach(id -> ids.add(number(id)));
    }
    return ids;
  }
}
