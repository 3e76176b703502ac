package io.starling.administration;

import io.starling.settings.Key;
import java.time.Duration;

/**
 * The limits of message traces.
 *
 * @param rate messages per second
 * @param perRealm the maximum number of concurrent traces of one realm
 */
public record TraceSettings(
    @Key(
            name = "trace-rate",
            fallback = "200",
            min = "1",
            max = "10000",
            doc =
                "Maximum number of messages per second that each node sends to a"
                    + " [trace](troubleshooting.md). The node reports how many it skipped.")
        int rate,
    @Key(
            name = "trace-time",
            fallback = "10m",
            min = "1s",
            max = "1d",
            doc = "Maximum duration of a trace.")
        Duration time,
    @Key(
            name = "traces-per-realm",
            fallback = "16",
            min = "1",
            max = "1000",
            doc =
                "Maximum number of traces that the users of one realm run through one node. In the"
                    + " master realm, the limit applies to each user.")
        int perRealm) {}
