package io.starling.router.memory;

/**
 * A hash of a realm's retained entries, split into buckets. Nodes with equal entries have equal
 * digests, and a bucket that differs shows which entries to compare.
 *
 * <p>Threads: one writer at a time; a concurrent reader may get a stale digest.
 */
final class Digest {

  private static final int PARTS = 256;
  private static final long MIX = 0x9E3779B97F4A7C15L;

  private final long[] parts = new long[PARTS];

  /** Adds an entry, or removes it if it was added before. */
  void toggle(RetainedEntry entry) {
    long hash = hash(entry);
    parts[part(hash)] ^= hash;
  }

  long[] copy() {
    return parts.clone();
  }

  /** Returns whether an entry's bucket differs in another node's digest. */
  boolean isSuspect(RetainedEntry entry, long[] other) {
    int part = part(hash(entry));
    return other.length != PARTS || other[part] != parts[part];
  }

  private static int part(long hash) {
    return (int) (hash >>> 56);
  }

  /** An event and a tombstone with the same stamp and revision have the same hash. */
  private static long hash(RetainedEntry entry) {
    long hash = (entry.stamp() ^ ((long) entry.topic().hashCode() << 32)) * MIX;
    hash = ((hash ^ hash >>> 32) + entry.revision()) * MIX;
    return hash ^ hash >>> 29;
  }
}
