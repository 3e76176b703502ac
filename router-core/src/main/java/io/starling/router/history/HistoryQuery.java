package io.starling.router.history;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.Refusal;
import io.starling.settings.Instants;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The filters of a history query (WAMP, "Event History"). An event must pass all of them.
 *
 * @param reverse whether the newest events come first
 * @param limit the maximum number of events
 * @param topic the only topic, or null
 * @param from the inclusive start time, or null
 * @param after the exclusive start time, or null
 * @param before the exclusive end time, or null
 * @param until the inclusive end time, or null
 */
public record HistoryQuery(
    boolean reverse,
    int limit,
    @Nullable Uri topic,
    @Nullable Instant from,
    @Nullable Instant after,
    @Nullable Instant before,
    @Nullable Instant until) {

  private static final int LIMIT_DEFAULT = 1_000;

  /**
   * Parses a call's keyword arguments, except the publication bounds.
   *
   * @param limitMax the upper bound for {@code limit}
   * @throws Refusal if an argument has the wrong type
   */
  public static HistoryQuery of(MetaCall call, int limitMax) {
    String topic = call.textKeyword("topic");
    return new HistoryQuery(
        call.flagKeyword("reverse"),
        (int) Math.min(call.positiveKeyword("limit", LIMIT_DEFAULT), limitMax),
        topic == null ? null : Uri.of(topic),
        time(call, "from_time"),
        time(call, "after_time"),
        time(call, "before_time"),
        time(call, "until_time"));
  }

  private static @Nullable Instant time(MetaCall call, String name) {
    String text = call.textKeyword(name);
    if (text == null) {
      return null;
    }
    return Instants.parse(text)
        .orElseThrow(
            () -> Refusal.invalidArgument(name + ": " + Instants.EXPECTED + ", found " + text));
  }

  /** Returns whether an event passes the topic and time filters. */
  boolean fits(Entry entry) {
    return (topic == null || topic.equals(entry.event().topic()))
        && fits(Instant.ofEpochMilli(entry.unixMillis()));
  }

  private boolean fits(Instant time) {
    return (from == null || !time.isBefore(from))
        && (after == null || time.isAfter(after))
        && (before == null || time.isBefore(before))
        && (until == null || !time.isAfter(until));
  }
}
