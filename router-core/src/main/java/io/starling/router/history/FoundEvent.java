package io.starling.router.history;

import io.starling.router.history.api.EventHistory.Entry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event that was found in the history of a node.
 *
 * @param position its place among the events of all nodes
 * @param bytes about how many it takes
 * @param dict what clients are told of it; null when the answer has no room for it
 */
public record FoundEvent(long position, long bytes, @Nullable Map<?, ?> dict) {

  static FoundEvent of(Entry entry, HistoryView view) {
    return new FoundEvent(
        entry.position(),
        entry.event().bytes(),
        RecordedEvent.dict(entry, view.subscription(), view.match()));
  }

  /** Returns the event that another node has told. */
  static FoundEvent of(@Nullable Object told) {
    List<?> values = (List<?>) Objects.requireNonNull(told);
    return new FoundEvent((Long) values.get(0), (Long) values.get(1), (Map<?, ?>) values.get(2));
  }

  /** Returns the same as values for another node. */
  public List<@Nullable Object> values() {
    return java.util.Arrays.asList(position, bytes, dict);
  }

  /** Returns whether another node has found the same publication. */
  public boolean isSameAs(FoundEvent other) {
    return position == other.position
        && (dict == null
            || other.dict == null
            || Objects.equals(dict.get("publication"), other.dict.get("publication")));
  }

  FoundEvent withoutContent() {
    return new FoundEvent(position, bytes, null);
  }
}
