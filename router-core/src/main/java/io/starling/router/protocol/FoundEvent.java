package io.starling.router.protocol;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An event that was found in the history of a node.
 *
 * @param position its place among the events of all nodes
 * @param bytes about how many it takes
 * @param dict what clients are told of it; empty when the answer has no room for it
 */
public record FoundEvent(long position, long bytes, Optional<Map<?, ?>> dict) {

  /** Returns whether another node has found the same publication. */
  public boolean isSameAs(FoundEvent other) {
    return position == other.position
        && (dict.isEmpty()
            || other.dict.isEmpty()
            || Objects.equals(dict.get().get("publication"), other.dict.get().get("publication")));
  }

  public FoundEvent withoutContent() {
    return new FoundEvent(position, bytes, Optional.empty());
  }
}
