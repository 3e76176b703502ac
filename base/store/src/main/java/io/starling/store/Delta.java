package io.starling.store;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One page of the writes that another store lacks: see {@link Store#missing}.
 *
 * @param clock the sender's clock
 * @param forgotten writes whose tombstones the sender may have discarded. A receiver that has not
 *     seen them all must start from {@link Clock#EMPTY}, and {@linkplain Store#replace replace} its
 *     own entries.
 * @param incarnations how often each dropped realm was dropped
 * @param after the key after which the page starts; null for the first page
 * @param last the last key that was scanned; null for the last page
 * @param writes in key order
 */
public record Delta(
    Clock clock,
    Clock forgotten,
    Map<String, Integer> incarnations,
    @Nullable Key after,
    @Nullable Key last,
    List<Write> writes) {

  public Delta {
    incarnations = Map.copyOf(incarnations);
    writes = List.copyOf(writes);
  }
}
