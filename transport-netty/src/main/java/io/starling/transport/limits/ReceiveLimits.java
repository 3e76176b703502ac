package io.starling.transport.limits;

import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/**
 * Limits on partly received messages.
 *
 * @param helloSize the maximum message size before login, in bytes; {@code messageSize} applies if
 *     it is smaller
 * @param unfinishedSize the bytes for all partly received messages; zero for a quarter of the heap.
 *     Above it, clients without a login are refused, and the others are read one at a time. Above
 *     200%, those are refused too
 * @param unfinishedTimeout how long a partly received message can stall
 */
public record ReceiveLimits(
    @Key(
            bytes = true,
            fallback = "64KiB",
            min = "1KiB",
            max = "64MiB",
            doc = "Maximum message size before login.")
        int helloSize,
    @Key(
            bytes = true,
            fallback = "0",
            min = "1MiB",
            max = "1024GiB",
            zero = "a quarter of the heap",
            doc = "Memory for partly received messages from all clients.")
        long unfinishedSize,
    @Key(
            fallback = "1m",
            min = "1s",
            max = "1h",
            doc = "How long a partly received message can stall.")
        Duration unfinishedTimeout) {

  public static final ReceiveLimits DEFAULT = Schema.defaults(ReceiveLimits.class);

  public ReceiveLimits {
    if (helloSize < 1 || unfinishedSize < 0 || !unfinishedTimeout.isPositive()) {
      throw new IllegalArgumentException(
          "helloSize and unfinishedTimeout must be positive, and unfinishedSize must not be"
              + " negative");
    }
  }

  /** Returns the effective {@code unfinishedSize}, in bytes. */
  public long unfinishedMax() {
    return unfinishedSize == 0 ? Runtime.getRuntime().maxMemory() / 4 : unfinishedSize;
  }
}
