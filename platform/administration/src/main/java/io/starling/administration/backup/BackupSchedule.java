package io.starling.administration.backup;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The section {@code store.backup-schedule}. */
public record BackupSchedule(
    @Key(
            fallback = "0s",
            zero = "no scheduled backups",
            min = "1m",
            max = "744h",
            doc = "Time between [scheduled backups](backups.md#schedule-backups).")
        Duration every,
    @Key(
            fallback = "0s",
            max = "744h",
            doc = "Shifts the schedule. A daily backup starts this long after midnight UTC.")
        Duration offset,
    @Key(
            fallback = "7",
            min = "1",
            max = "10000",
            doc = "Number of complete scheduled backups that the folder keeps.")
        int keep,
    @Key(
            unset = "twice `every`",
            doc = "Age of the newest complete backup that raises the alarm `backup_overdue`.")
        @Nullable Duration maxAge) {

  /** Refuses an alarm that would be raised before every backup. */
  public BackupSchedule {
    if (maxAge != null && (every.isZero() || maxAge.compareTo(every) <= 0)) {
      throw ConfigException.of("max-age", "requires the key 'every', with a shorter duration");
    }
  }

  /** Returns whether backups are scheduled. */
  public boolean isEnabled() {
    return !every.isZero();
  }

  /** Returns the latest scheduled time that is not in the future. */
  public Instant lastDue(Instant now) {
    long millis = now.toEpochMilli();
    return Instant.ofEpochMilli(
        millis - Math.floorMod(millis - offset.toMillis(), every.toMillis()));
  }

  /** Returns {@code maxAge} or its default. */
  public Duration overdueAfter() {
    return maxAge == null ? every.multipliedBy(2) : maxAge;
  }
}
