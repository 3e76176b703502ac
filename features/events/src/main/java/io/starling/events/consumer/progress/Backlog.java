package io.starling.events.consumer.progress;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code Census}'s counts of a consumer's unread and expired events.
 *
 * @param unread the events after the consumer's position
 * @param oldestUnreadMillis when the first of them was published; 0 if there is none
 * @param expiredOpen the open events that have expired
 * @param countedAhead expired events that are counted as lost, although the consumer has not yet
 *     passed them. It does not count them again when it does
 */
public record Backlog(long unread, long oldestUnreadMillis, long expiredOpen, long countedAhead) {

  public static final Backlog NONE = new Backlog(0, 0, 0, 0);

  public Backlog withoutUnread() {
    return new Backlog(0, 0, expiredOpen, countedAhead);
  }

  /** Returns the backlog after some of its unread events were read. */
  public Backlog afterReading(long events) {
    return new Backlog(Math.max(0, unread - events), oldestUnreadMillis, expiredOpen, countedAhead);
  }

  public Backlog withCountedAhead(long events) {
    return new Backlog(unread, oldestUnreadMillis, expiredOpen, events);
  }

  List<Long> write() {
    return List.of(unread, oldestUnreadMillis, expiredOpen, countedAhead);
  }

  /** A stored report can lack it. */
  static Backlog read(@Nullable Object written) {
    return written instanceof List<?> row
        ? new Backlog((Long) row.get(0), (Long) row.get(1), (Long) row.get(2), (Long) row.get(3))
        : NONE;
  }
}
