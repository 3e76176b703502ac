package io.starling.kit.log;

import java.io.IOException;

/**
 * Keeps unread entries beyond limits of a {@link LogPolicy}; see {@link LocalLogs.Retention}. An
 * equal hold is not asked again.
 */
@FunctionalInterface
public interface RetentionHold {

  /** Holds nothing. */
  RetentionHold NONE = _ -> Long.MAX_VALUE;

  /** Returns the number of the first entry that must stay; {@link Long#MAX_VALUE} for none. */
  long firstNeeded(LocalLog log) throws IOException;
}
