package io.starling.router.protocol;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.protocol.RecordCodec.Trailing;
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
 * Statistics of a history, on one node or on several.
 *
 * @param name the match policy and URI, such as {@code prefix com.shop.}
 * @param bytes the events' approximate size
 * @param times of the oldest and the latest event, in milliseconds since 1970; empty without events
 * @param extents the events in all logs, including replicas; null if a node has not reported them
 */
public record HistoryContents(
    String name,
    long events,
    long bytes,
    List<Long> times,
    @Trailing @Nullable List<Extent> extents) {

  /** A sequence is a string, because it can exceed the range of WAMP's integers. */
  public record Extent(String sequence, long first, long last, @Trailing @Nullable Long bytes) {
    static @Nullable List<Extent> allOf(NumberedHistory history) {
      List<LogExtent> logs = history.openExtents();
      return logs == null
          ? null
          : logs.stream().map(log -> of(log, history.bytesOf(log.sequence()))).toList();
    }

    private static Extent of(LogExtent log, long bytes) {
      return new Extent(Long.toString(log.sequence()), log.first(), log.last(), bytes);
    }
  }

  public static HistoryContents of(String name, EventHistory events, long now) {
    List<Extent> extents =
        events instanceof NumberedHistory numbered ? Extent.allOf(numbered) : null;
    return new HistoryContents(name, events.size(), events.bytes(), events.times(now), extents);
  }

  /** Returns the combined statistics. */
  public HistoryContents plus(HistoryContents other) {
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
    Map<String, Long> counted = new HashMap<>();
    long total = 0;
    for (Extent log : extents.stream().sorted(Comparator.comparingLong(Extent::first)).toList()) {
      long before = Math.max(log.first() - 1, counted.getOrDefault(log.sequence(), 0L));
      total += Math.max(0, log.last() - before);
      counted.merge(log.sequence(), log.last(), Math::max);
    }
    return total;
  }

  /** Counts the largest log of each sequence. */
  private long readableBytes() {
    if (extents == null) {
      return bytes;
    }
    Map<String, Long> largest = new HashMap<>();
    for (Extent log : extents) {
      largest.merge(log.sequence(), Objects.requireNonNullElse(log.bytes(), 0L), Math::max);
    }
    return Math.max(bytes, largest.values().stream().mapToLong(Long::longValue).sum());
  }

  private static LongStream longs(List<Long> times) {
    return times.stream().mapToLong(Long::longValue);
  }

  /** Returns this for administration, with times in seconds since 1970. */
  public Map<String, Object> view() {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("stored_events", readableEvents());
    view.put("stored_bytes", readableBytes());
    if (!times.isEmpty()) {
      view.put("oldest_at", times.getFirst() / 1_000);
      view.put("latest_at", times.getLast() / 1_000);
    }
    return view;
  }
}
