package io.starling.bridge.document;

import io.starling.kit.SavedPosition;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The effect of an edit on the durable entries of one realm. A new entry that is wider or narrower
 * than an old one continues at the old one's position, so the backlog is kept.
 *
 * @param positions of the entries before the edit, by {@link DurableEntry#key}
 */
public record SpanEdit(
    List<DurableEntry> before, Map<String, String> positions, List<DurableEntry> after) {

  /**
   * Returns where the entries start after the edit, by {@link DurableEntry#key}.
   *
   * @param now gives the start of an outgoing entry without a predecessor. An incoming one is left
   *     out, because it starts by the remote clock
   */
  public Map<String, String> starts(Function<DurableEntry, String> now) {
    Map<String, String> starts = new TreeMap<>();
    for (DurableEntry entry : after) {
      before.stream()
          .filter(old -> continues(entry, old))
          .map(old -> positions.get(old.key()))
          .filter(Objects::nonNull)
          .reduce(SpanEdit::earlier)
          .ifPresent(position -> starts.put(entry.key(), position));
      if (entry.direction() == Direction.OUT) {
        starts.computeIfAbsent(entry.key(), _ -> now.apply(entry));
      }
    }
    return starts;
  }

  /** An entry whose key has a position keeps it. Any other one takes over from removed entries. */
  private boolean continues(DurableEntry entry, DurableEntry old) {
    boolean isRelated = entry.covers(old) || old.covers(entry);
    return before.stream().anyMatch(each -> each.key().equals(entry.key()))
        ? isRelated && entry.key().equals(old.key())
        : isRelated && !after.contains(old);
  }

  /** Returns the old entries that may have waiting events which no new entry will forward. */
  public List<DurableEntry> dropped() {
    return before.stream()
        .filter(old -> positions.containsKey(old.key()))
        .filter(
            old -> after.stream().noneMatch(entry -> continues(entry, old) && entry.covers(old)))
        .toList();
  }

  /** Returns whether the edit discards an old entry's waiting events of a topic. */
  public boolean discards(DurableEntry old, Uri topic) {
    return after.stream().noneMatch(entry -> continues(entry, old) && entry.matches(topic));
  }

  private static String earlier(String one, String other) {
    return SavedPosition.placeOf(Start.of(one))
        .earliest(SavedPosition.placeOf(Start.of(other)))
        .text();
  }
}
