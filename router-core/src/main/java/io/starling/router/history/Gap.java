package io.starling.router.history;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The events before the next one that a client can no longer read.
 *
 * @param missed their number, whatever the cause
 * @param deleted how many of them went with a deleted or removed history; empty if there is none
 */
public record Gap(long missed, OptionalLong deleted) {

  public static final Gap NONE = new Gap(0, OptionalLong.empty());

  static Gap ofDeletion(long events) {
    return new Gap(events, OptionalLong.of(events));
  }

  /** Adds events that the history has evicted. */
  public Gap plus(long evicted) {
    return evicted == 0 ? this : new Gap(missed + evicted, deleted);
  }

  /** Adds a later gap that no event separates from this one. */
  public Gap plus(Gap later) {
    return new Gap(
        missed + later.missed,
        LongStream.concat(deleted.stream(), later.deleted.stream()).reduce(Long::sum));
  }

  boolean isNone() {
    return missed == 0 && deleted.isEmpty();
  }

  /** Returns the fields {@code missed} and {@code deleted} where they apply, with a prefix. */
  Map<String, Object> fields(String prefix) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (missed > 0) {
      fields.put(prefix + "missed", missed);
    }
    deleted.ifPresent(events -> fields.put(prefix + "deleted", events));
    return fields;
  }
}
