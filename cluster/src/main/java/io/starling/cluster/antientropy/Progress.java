package io.starling.cluster.antientropy;

import io.starling.store.Actor;
import io.starling.store.Clock;
import org.jspecify.annotations.Nullable;

/**
 * The writes that another node has reported.
 *
 * @param onlyFor the one author whose writes the node reports promptly; null if it reports all
 */
public record Progress(Clock clock, @Nullable Actor onlyFor) {

  /** Returns how many writes the node is known to lack. */
  public long behind(Clock own) {
    return onlyFor == null
        ? clock.lacking(own)
        : Math.max(0, own.head(onlyFor) - clock.head(onlyFor));
  }
}
