package io.starling.events;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * The settings that all durable histories share.
 *
 * @param queueSize the maximum bytes of events that wait for the disk
 * @param spaceLeft the bytes that are left free on the disk
 * @param repairRate in bytes per second
 */
public record EventSettings(
    @Key(
            bytes = true,
            fallback = "64MiB",
            min = "1MiB",
            max = "64GiB",
            doc =
                "Memory for events waiting to be written to disk. While it is full,"
                    + " publications to durable topics are refused.")
        long queueSize,
    @Key(
            bytes = true,
            fallback = "256MiB",
            min = "1MiB",
            max = "1024GiB",
            zero = "none",
            doc =
                "Free disk space reserved for the node's other data. Below it,"
                    + " publications to durable topics are refused.")
        long spaceLeft,
    @Key(
            bytes = true,
            fallback = "128MiB",
            min = "1MiB",
            max = "1024GiB",
            doc = "Bytes per second that this node sends to rebuild lost replicas.")
        long repairRate) {

  public static final EventSettings DEFAULT = Schema.defaults(EventSettings.class);
}
