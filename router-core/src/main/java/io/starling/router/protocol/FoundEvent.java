package io.starling.router.protocol;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An event that was found in a node's history.
 *
 * @param position its position among the events of all nodes
 * @param bytes its approximate size
 * @param dict the event as clients get it; empty if the reply has no room for it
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
