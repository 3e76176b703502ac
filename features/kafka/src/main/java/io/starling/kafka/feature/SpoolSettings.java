package io.starling.kafka.feature;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * What may wait on disk while a broker is away.
 *
 * @param spoolSize bytes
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

  /** What a full spool does. */
  public enum Full {
    /** It refuses publications. */
    REFUSE,
    /** It loses the oldest events. */
    DROP_OLDEST
  }
}
