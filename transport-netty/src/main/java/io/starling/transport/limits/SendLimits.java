package io.starling.transport.limits;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * Limits the output queued for all slow clients.
 *
 * @param outboundSize in bytes; zero for a quarter of the heap
 */
public record SendLimits(
    @Key(
            bytes = true,
            fallback = "0",
            min = "1MiB",
            max = "1024GiB",
            zero = "a quarter of the heap",
            doc =
                "Memory for messages queued for all slow clients. Above it, the clients with"
                    + " the largest queues are disconnected.")
        long outboundSize) {

  public static final SendLimits DEFAULT = Schema.defaults(SendLimits.class);

  /** Returns the effective {@code outboundSize}, in bytes. */
  public long outboundMax() {
    return outboundSize == 0 ? Runtime.getRuntime().maxMemory() / 4 : outboundSize;
  }
}
