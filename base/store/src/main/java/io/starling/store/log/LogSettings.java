package io.starling.store.log;

import java.util.UUID;

/**
 * The settings of a log.
 *
 * @param segmentBytes the size at which a new segment is started
 * @param cutsDamage whether a damaged log is truncated at the damage instead of refused
 * @param freshNode the node's identity, if the log is new
 * @param freshFirst the number of the first record, if the log is new
 */
public record LogSettings(long segmentBytes, boolean cutsDamage, UUID freshNode, long freshFirst) {

  /** Creates settings for a log that starts at record 1. */
  public LogSettings(long segmentBytes, boolean cutsDamage, UUID freshNode) {
    this(segmentBytes, cutsDamage, freshNode, 1);
  }
}
