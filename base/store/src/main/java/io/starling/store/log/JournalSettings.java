package io.starling.store.log;

import java.time.Duration;
import java.util.UUID;

/**
 * The settings of a {@link Journal}. When a limit is exceeded, the oldest entries are removed in
 * whole segments, so the journal can exceed a limit by one segment.
 *
 * @param segmentBytes the size at which a new segment is started
 * @param entries the maximum number of entries; 0 for no limit
 * @param bytes the maximum size on disk
 * @param age the maximum age of an entry
 * @param cutsDamage whether a damaged journal is truncated at the damage instead of refused
 * @param freshNode the node's identity, if the journal is new
 * @param freshFirst the number of the first entry, if the journal is new
 * @param keys encrypts the journal's data key
 */
public record JournalSettings(
    long segmentBytes,
    long entries,
    long bytes,
    Duration age,
    boolean cutsDamage,
    UUID freshNode,
    long freshFirst,
    JournalKeys keys) {

  /** A segment size that suits most journals. An open segment's index is held in memory. */
  public static final long SEGMENT_BYTES = 16 << 20;

  /** Creates settings for an unencrypted journal that starts at entry 1. */
  public JournalSettings(
      long segmentBytes,
      long entries,
      long bytes,
      Duration age,
      boolean cutsDamage,
      UUID freshNode) {
    this(segmentBytes, entries, bytes, age, cutsDamage, freshNode, 1, JournalKeys.NONE);
  }

  public JournalSettings withKeys(JournalKeys newKeys) {
    return new JournalSettings(
        segmentBytes, entries, bytes, age, cutsDamage, freshNode, freshFirst, newKeys);
  }

  /** Sets the first number of a new journal, so that its numbering matches other journals. */
  public JournalSettings beginningWith(long number) {
    return new JournalSettings(
        segmentBytes, entries, bytes, age, cutsDamage, freshNode, number, keys);
  }

  LogSettings log() {
    return new LogSettings(segmentBytes, cutsDamage, freshNode, freshFirst);
  }
}
