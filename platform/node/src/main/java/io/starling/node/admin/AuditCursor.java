package io.starling.node.admin;

import io.starling.administration.AdminException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a page of the audit log starts. A time alone would skip entries that share it.
 *
 * @param time of the newest entry that the page can have
 * @param seen how many entries of that time were on earlier pages
 */
record AuditCursor(Instant time, int seen) {

  /** The count has three digits at most, because each node returns that many more entries. */
  private static final Pattern TEXT = Pattern.compile("(\\d.+)_(\\d{1,3})");

  /** Reads the keyword {@code after}. The page starts no later than {@code before} allows. */
  static AuditCursor of(@Nullable String text, Instant before) {
    AuditCursor given = text == null ? null : parse(text);
    return given != null && given.time.isBefore(before)
        ? given
        : new AuditCursor(before.minusNanos(1), 0);
  }

  private static AuditCursor parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw invalid();
    }
    try {
      return new AuditCursor(Instant.parse(parts.group(1)), Integer.parseInt(parts.group(2)));
    } catch (DateTimeParseException _) {
      throw invalid();
    }
  }

  private static AdminException invalid() {
    return AdminException.invalid("after: expected the previous page's 'next'");
  }

  /** Returns the cursor after entries with these times, newest first. */
  static AuditCursor after(List<Instant> times) {
    return new AuditCursor(times.getLast(), Collections.frequency(times, times.getLast()));
  }

  Instant before() {
    return time.plusNanos(1);
  }

  /** Returns where the page starts among the entries that are older than {@link #before}. */
  int indexIn(List<Instant> times) {
    return Math.min(seen, Collections.frequency(times, time));
  }

  String text() {
    return time + "_" + seen;
  }
}
