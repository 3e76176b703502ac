package io.starling.store;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * What operators decide about the files of a store.
 *
 * @param checkpointSize bytes of log; bounds what opening has to read, and the disk: two
 *     checkpoints and twice this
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

  /** The defaults. */
  public static final DiskSettings DEFAULT = Schema.defaults(DiskSettings.class);

  /** What is done when something acknowledged is missing or has changed. */
  public enum OnDamage {
    /** The store is not opened; the exception names file and offset. */
    REFUSE,
    /**
     * The store opens with what was there before the damage; the rest is lost to it, and kept in
     * files {@code *.damaged-N} beside.
     */
    CUT_OFF
  }
}
