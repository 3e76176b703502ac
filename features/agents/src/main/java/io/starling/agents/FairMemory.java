package io.starling.agents;

import java.util.HashMap;
import java.util.Map;

/**
 * Memory that clients share. Each gets at most half of what the others leave, so that nobody can
 * take all of it.
 *
 * <p>Threads: safe for all.
 */
final class FairMemory {

  private final long size;
  private final Map<Object, Long> taken = new HashMap<>();
  private long all;

  /**
   * Makes one of which nothing is taken.
   *
   * @param size in bytes
   */
  FairMemory(long size) {
    this.size = size;
  }

  /** Takes some for a client, or nothing when it would have too much. */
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

  /** Returns what all clients have taken. */
  synchronized long taken() {
    return all;
  }
}
