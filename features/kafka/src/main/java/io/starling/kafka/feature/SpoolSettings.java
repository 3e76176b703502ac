package io.starling.kafka.feature;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * The limits of the disk queue for broker outages.
 *
 * @param spoolSize in bytes
 */
public record SpoolSettings(
    @Key(
            bytes = true,
            fallback = "1GiB",
            min = "1MiB",
            max = "512GiB",
            doc = "Disk space for events that wait while Kafka is unreachable.")
        long spoolSize,
    @Key(
            fallback = "refuse",
            doc =
                "What to do when the spool is full: refuse publications, or drop the oldest"
                    + " events.")
        Full spoolFull) {

  /** The defaults. */
  public static final SpoolSettings DEFAULT = Schema.defaults(SpoolSettings.class);

  /** The policy for a full spool. */
  public enum Full {
    /** Refuses new publications. */
    REFUSE,
    /** Drops the oldest events. */
    DROP_OLDEST
  }
}
