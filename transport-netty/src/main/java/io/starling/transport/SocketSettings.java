package io.starling.transport;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * Settings for socket I/O.
 *
 * @param loops the number of event loops; zero for all processors but one
 */
public record SocketSettings(
    @Key(
            fallback = "0",
            min = "1",
            max = "64",
            zero = "all processors but one",
            doc = "Number of event loops, each with its own thread.")
        int loops,
    @Key(
            fallback = "auto",
            doc =
                "The operating system's socket interface. See [Tuning](production.md#tune-a-node).")
        IoBackend io,
    @Key(fallback = "pooled", doc = "Netty's buffer allocator.") Allocator allocator) {

  public static final SocketSettings DEFAULT = Schema.defaults(SocketSettings.class);

  /** A buffer allocator. */
  public enum Allocator {
    /** Netty's pooled allocator. */
    POOLED,
    /** Netty's adaptive allocator. */
    ADAPTIVE
  }
}
