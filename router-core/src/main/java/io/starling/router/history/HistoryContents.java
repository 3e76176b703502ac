package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What a history holds, on one node or on several.
 *
 * @param name how it matches and what, such as {@code prefix com.shop.}
 * @param events how many
 * @param bytes about how many they take
 * @param times when the oldest and the latest came, in milliseconds since 1970; empty without any
 */
record HistoryContents(String name, long events, long bytes, List<Long> times) {

  static HistoryContents of(History history, long now) {
    EventHistory events = history.events();
    return new HistoryContents(
        history.match().wireName() + " " + history.uri(),
        events.size(),
        events.bytes(),
        events.times(now));
  }

  /** Returns this for another node. */
  List<Object> values() {
    return List.of(name, events, bytes, times);
  }

  /** Reads {@link #values}. */
  static HistoryContents read(@Nullable Object values) {
    List<?> told = (List<?>) Objects.requireNonNull(values);
    return new HistoryContents(
        (String) told.get(0),
        (Long) told.get(1),
        (Long) told.get(2),
        ((List<?>) told.get(3)).stream().map(Long.class::cast).toList());
  }

  /** Returns what both hold together. */
  HistoryContents plus(HistoryContents other) {
    long[] all = LongStream.concat(longs(times), longs(other.times)).sorted().toArray();
    return new HistoryContents(
        name,
        events + other.events,
        bytes + other.bytes,
        all.length == 0 ? List.of() : List.of(all[0], all[all.length - 1]));
  }

  private static LongStream longs(List<Long> times) {
    return times.stream().mapToLong(Long::longValue);
  }

  /** Returns this for administration, with times in seconds since 1970. */
  Map<String, Object> view() {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("stored_events", events);
    view.put("stored_bytes", bytes);
    if (!times.isEmpty()) {
      view.put("oldest_at", times.getFirst() / 1_000);
      view.put("latest_at", times.getLast() / 1_000);
    }
    return view;
  }
}
