package io.starling.agents;

import java.util.HashMap;
import java.util.Map;

/**
 * A memory budget that clients share. Each client gets at most half of what the others leave free,
 * so none can exhaust it.
 *
 * <p>Threads: safe for all.
 */
final class FairMemory {

  private final long size;
  private final Map<Object, Long> taken = new HashMap<>();
  private long all;

  /** Creates a budget of {@code size} bytes. */
  FairMemory(long size) {
    this.size = size;
  }

  /** Reserves bytes for a client, or returns false if they would exceed its share. */
  synchronized boolean take(Object client, long bytes) {
    long own = taken.getOrDefault(client, 0L);
    if (own + bytes > (size - (all - own)) / 2) {
      return false;
    }
    taken.put(client, own + bytes);
    all += bytes;
    return true;
  }

  synchronized void giveBack(Object client, long bytes) {
    taken.computeIfPresent(client, (_, own) -> own > bytes ? own - bytes : null);
    all -= bytes;
  }

  synchronized long taken() {
    return all;
  }
}
