package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.NumberedHistory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a history holds, on one node or on several.
 *
 * @param name how it matches and what, such as {@code prefix com.shop.}
 * @param events how many
 * @param bytes about how many they take
 * @param times when the oldest and the latest came, in milliseconds since 1970; empty without any
 * @param extents the events in all logs, including replicas; null if a node has not reported them
 */
record HistoryContents(
    String name, long events, long bytes, List<Long> times, @Nullable List<LogExtent> extents) {

  static HistoryContents of(History history, long now) {
    EventHistory events = history.events();
    return new HistoryContents(
        history.match().wireName() + " " + history.uri(),
        events.size(),
        events.bytes(),
        events.times(now),
        events instanceof NumberedHistory numbered ? numbered.openExtents() : null);
  }

  /** Returns this for another node. */
  List<Object> values() {
    if (extents == null) {
      return List.of(name, events, bytes, times);
    }
    List<?> rows =
        extents.stream()
            .map(log -> List.of(Long.toString(log.sequence()), log.first(), log.last()))
            .toList();
    return List.of(name, events, bytes, times, rows);
  }

  /** Reads {@link #values}. */
  static HistoryContents read(@Nullable Object values) {
    List<?> told = (List<?>) Objects.requireNonNull(values);
    return new HistoryContents(
        (String) told.get(0),
        (Long) told.get(1),
        (Long) told.get(2),
        ((List<?>) told.get(3)).stream().map(Long.class::cast).toList(),
        told.size() > 4
            ? ((List<?>) told.get(4)).stream().map(HistoryContents::extent).toList()
            : null);
  }

  /** A sequence is a string, because it can exceed the range of WAMP's integers. */
  private static LogExtent extent(Object row) {
    List<?> values = (List<?>) row;
    return new LogExtent(
        Long.parseLong((String) values.get(0)), (Long) values.get(1), (Long) values.get(2));
  }

  /** Returns what both hold together. */
  HistoryContents plus(HistoryContents other) {
    long[] all = LongStream.concat(longs(times), longs(other.times)).sorted().toArray();
    return new HistoryContents(
        name,
        events + other.events,
        bytes + other.bytes,
        all.length == 0 ? List.of() : List.of(all[0], all[all.length - 1]),
        extents == null || other.extents == null
            ? null
            : Stream.concat(extents.stream(), other.extents.stream()).toList());
  }

  /** Counts each event once, whether its own node or only a replica has it. */
  private long readableEvents() {
    if (extents == null) {
      return events;
    }
    Map<Long, Long> counted = new HashMap<>();
    long total = 0;
    for (LogExtent log :
        extents.stream().sorted(Comparator.comparingLong(LogExtent::first)).toList()) {
      long before = Math.max(log.first() - 1, counted.getOrDefault(log.sequence(), 0L));
      total += Math.max(0, log.last() - before);
      counted.merge(log.sequence(), log.last(), Math::max);
    }
    return total;
  }

  private static LongStream longs(List<Long> times) {
    return times.stream().mapToLong(Long::longValue);
  }

  /** Returns this for administration, with times in seconds since 1970. */
  Map<String, Object> view() {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("stored_events", readableEvents());
    view.put("stored_bytes", bytes);
    if (!times.isEmpty()) {
      view.put("oldest_at", times.getFirst() / 1_000);
      view.put("latest_at", times.getLast() / 1_000);
    }
    return view;
  }
}
