package io.starling.store;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * The operator's settings for the store's files.
 *
 * @param checkpointSize in bytes of log. It bounds the replay at startup, and the disk usage: two
 *     checkpoints plus twice this size.
 */
public record DiskSettings(
    @Key(
            fallback = "refuse",
            doc =
                "What to do if the store is damaged: refuse to start, or continue with"
                    + " [the data before the damage](recovery.md#repair-a-damaged-store).")
        OnDamage onDamage,
    @Key(
            bytes = true,
            fallback = "64MiB",
            min = "1MiB",
            max = "4GiB",
            doc = "Log growth after which the store writes a checkpoint.")
        long checkpointSize) {

  public static final DiskSettings DEFAULT = Schema.defaults(DiskSettings.class);

  /** What to do if acknowledged data is missing or corrupt. */
  public enum OnDamage {
    /** The store is not opened; the exception names file and offset. */
    REFUSE,
    /**
     * The store opens with the data before the damage. The rest is moved to files named {@code
     * *.damaged-N}.
     */
    CUT_OFF
  }
}
