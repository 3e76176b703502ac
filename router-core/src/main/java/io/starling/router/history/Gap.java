package io.starling.router.history;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The events that a client has lost before its next event.
 *
 * @param missed their number, whatever the cause
 * @param deleted how many of them were in a deleted or removed history; empty if there is none
 * @param isUnknown whether there can be more events than were counted
 * @param removalMillis when the history was removed, if it was added again and the client has yet
 *     to read past that time; otherwise 0. The events in between were not stored.
 */
public record Gap(long missed, OptionalLong deleted, boolean isUnknown, long removalMillis) {

  public static final Gap NONE = ofRemovalAt(0);

  static Gap ofDeletion(long events, boolean isUnknown) {
    return new Gap(events, OptionalLong.of(events), isUnknown, 0);
  }

  static Gap ofRemovalAt(long unixMillis) {
    return new Gap(0, OptionalLong.empty(), false, unixMillis);
  }

  /** Adds events that the history has evicted. */
  public Gap plus(long evicted) {
    return evicted == 0 ? this : new Gap(missed + evicted, deleted, isUnknown, removalMillis);
  }

  /** Adds a later gap that no event separates from this one. */
  public Gap plus(Gap later) {
    return new Gap(
        missed + later.missed,
        LongStream.concat(deleted.stream(), later.deleted.stream()).reduce(Long::sum),
        isUnknown || later.isUnknown,
        Math.max(removalMillis, later.removalMillis));
  }

  /** Returns the gap before an event that was published at a time. */
  public Gap reaching(long unixMillis) {
    return removalMillis == 0 || unixMillis <= removalMillis
        ? this
        : new Gap(missed, OptionalLong.of(deleted.orElse(0)), true, 0);
  }

  /** Returns what is left after the client has received {@link #fields}. */
  public Gap reported() {
    return isNone() ? this : ofRemovalAt(removalMillis);
  }

  /** Returns the details of an event or notice that follows the gap. */
  public Map<String, Object> details(String position) {
    Map<String, Object> details = fields("x_");
    details.put(NextEvent.PLACE, position);
    return details;
  }

  /** Returns whether there is nothing to report yet. */
  public boolean isNone() {
    return missed == 0 && deleted.isEmpty();
  }

  /**
   * Returns {@code missed}, {@code deleted} and {@code missed_unknown} where they apply, with a
   * prefix. The first two are numbers even in a gap of unknown size, because clients expect that.
   */
  Map<String, Object> fields(String prefix) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (missed > 0) {
      fields.put(prefix + "missed", missed);
    }
    deleted.ifPresent(events -> fields.put(prefix + "deleted", events));
    if (isUnknown) {
      fields.put(prefix + "missed_unknown", true);
    }
    return fields;
  }
}
