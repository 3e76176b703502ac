package io.starling.store;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A part of what one store has and another has not: see {@link Store#missing}.
 *
 * @param clock what the store had seen
 * @param forgotten what it has seen and may have forgotten that it was removed: who has not seen
 *     all of this has to begin with {@link Clock#EMPTY}, and {@linkplain Store#replace replace} its
 *     own entries
 * @param incarnations of realms that were dropped: how often
 * @param after the key behind which the part begins; null for the first part
 * @param last the key up to which the store was searched; null when that was the end of it
 * @param writes of entries, in the order of their keys
 */
public record Delta(
    Clock clock,
    Clock forgotten,
    Map<String, Integer> incarnations,
    @Nullable Key after,
    @Nullable Key last,
    List<Write> writes) {

  /** Copies the collections. */
  public Delta {
    incarnations = Map.copyOf(incarnations);
    writes = List.copyOf(writes);
  }
}
