package io.starling.postgres;

import java.time.Duration;

/**
 * Counts the rows whose topics already had higher revisions. A few are normal after a crash. After
 * a database restore they hide new values, so the status warns of recent ones.
 *
 * <p>Threads: safe for all. Times are nanoseconds of an arbitrary origin.
 */
final class SupersededRows {

  private static final Duration RECENT = Duration.ofMinutes(10);

  private long sum;
  private long lastNanos;

  synchronized void add(int rows, long now) {
    if (rows > 0) {
      sum += rows;
      lastNanos = now;
    }
  }

  synchronized long sum() {
    return sum;
  }

  /** Returns an empty string if no row was superseded recently. */
  synchronized String warning(long now) {
    return sum == 0 || now - lastNanos >= RECENT.toNanos()
        ? ""
        : "rows were ignored in the last "
            + RECENT.toMinutes()
            + " minutes, because their topics have higher revisions; if the database was restored,"
            + " run 'starling retained delete REALM PREFIX --match prefix --reset-revisions' for"
            + " the outbox's topics, and write their values again";
  }
}
