package io.starling.kit.log;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link RetentionHold} keeps of one log.
 *
 * <p>Threads: one at a time updates; all may read.
 */
final class HeldEntries {

  private volatile long first = Long.MAX_VALUE;

  /** Null after a failure to evaluate it. */
  private @Nullable RetentionHold hold = RetentionHold.NONE;

  /** Returns the number of the first entry that must stay; {@link Long#MAX_VALUE} for none. */
  long first() {
    return first;
  }

  void update(RetentionHold next, LocalLog log) {
    if (next.equals(hold)) {
      return;
    }
    try {
      first = next.firstNeeded(log);
      hold = next;
    } catch (IOException _) {
      first = 0; // Holds everything until the next attempt.
      hold = null;
    }
  }
}
