package io.starling.store.log;

import java.time.Duration;
import java.util.UUID;

/**
 * How a {@link Journal} works. When any bound is passed, the oldest entries go, a segment at a
 * time: so it may hold one segment more.
 *
 * @param segmentBytes the size at which a new segment is begun
 * @param entries the most entries, 0 for no bound
 * @param bytes the most bytes on disk
 * @param age the longest time that an entry is kept
 * @param cutsDamage whether a journal that is damaged is cut off before the damage instead of
 *     refused
 * @param freshNode the identity of the node, should the journal be new
 * @param freshFirst the number of the first entry, should the journal be new
 * @param keys encrypt it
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

  /** The size of segments that fits most journals: their tables take memory while they are open. */
  public static final long SEGMENT_BYTES = 16 << 20;

  /** Makes settings of a journal that begins with entry 1, without encryption. */
  public JournalSettings(
      long segmentBytes,
      long entries,
      long bytes,
      Duration age,
      boolean cutsDamage,
      UUID freshNode) {
    this(segmentBytes, entries, bytes, age, cutsDamage, freshNode, 1, JournalKeys.NONE);
  }

  /** Returns these with encryption. */
  public JournalSettings withKeys(JournalKeys newKeys) {
    return new JournalSettings(
        segmentBytes, entries, bytes, age, cutsDamage, freshNode, freshFirst, newKeys);
  }

  /** Returns these for a journal that begins with another entry: it has the numbers of others. */
  public JournalSettings beginningWith(long number) {
    return new JournalSettings(
        segmentBytes, entries, bytes, age, cutsDamage, freshNode, number, keys);
  }

  LogSettings log() {
    return new LogSettings(segmentBytes, cutsDamage, freshNode, freshFirst);
  }
}
