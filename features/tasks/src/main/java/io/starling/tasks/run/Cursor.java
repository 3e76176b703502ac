package io.starling.tasks.run;

import io.starling.tasks.state.Task;
import io.starling.wamp.message.WampUris;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A task's position among all tasks. It stays valid when the task is retried or deleted. */
record Cursor(long createdMicros, UUID id) {

  static final Comparator<Cursor> OLDEST_FIRST =
      Comparator.comparingLong(Cursor::createdMicros).thenComparingLong(Cursor::idPrefix);
  static final Comparator<Cursor> NEWEST_FIRST = OLDEST_FIRST.reversed();

  private static final Pattern TEXT = Pattern.compile("(\\d{1,18})-(\\w+)");

  /**
   * Returns the first of some tasks in an order.
   *
   * @param after the {@link #text} of the last task of the previous page; empty for the first page
   */
  static List<Cursor> page(Stream<Task> tasks, Comparator<Cursor> order, String after, int limit) {

    Cursor start = after.isEmpty() ? null : parse(after);
    Queue<Cursor> found = new PriorityQueue<>(order.reversed());
    tasks
        .map(task -> new Cursor(task.state().createdMicros(), task.state().id()))
        .filter(cursor -> start == null || order.compare(cursor, start) > 0)
        .forEach(
            cursor -> {
              if (found.size() < limit) {
                found.add(cursor);
              } else if (order.compare(cursor, found.element()) < 0) {
                found.remove();
                found.add(cursor);
              }
            });
    return found.stream().sorted(order).toList();
  }

  private static Cursor parse(String text) {
    Matcher fields = TEXT.matcher(text);
    if (!fields.matches()) {
      throw new TaskRefusal(
          WampUris.INVALID_ARGUMENT, "after: expected the value of 'next' from the last page");
    }
    return new Cursor(Long.parseLong(fields.group(1)), TaskIds.parse(fields.group(2)));
  }

  /** Orders the tasks that two runners have created in the same microsecond. */
  private long idPrefix() {
    return id.getMostSignificantBits() >> Integer.SIZE << Integer.SIZE;
  }

  /** Returns a copy without the full id, which an operator must not learn for an anonymous task. */
  Cursor redacted() {
    return new Cursor(createdMicros, new UUID(idPrefix(), 0));
  }

  String text() {
    return createdMicros + "-" + TaskIds.text(id);
  }
}
