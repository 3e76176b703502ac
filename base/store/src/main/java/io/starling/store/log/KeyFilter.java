package io.starling.store.log;

import java.util.BitSet;
import java.util.stream.IntStream;

/** A Bloom filter of one segment's keys, of at most 8 KiB. Immutable. */
final class KeyFilter {

  private static final int BITS_PER_KEY = 16;
  private static final int BITS_MAX = 1 << 16;
  private static final int PROBES = 3;

  /** The objects around the bits, and the filter's entry in a map. */
  private static final long OVERHEAD_BYTES = 128;

  private final BitSet bits;
  private final int version;

  KeyFilter(int[] distinctKeys, int version) {
    this.version = version;
    bits = new BitSet(Math.clamp((long) BITS_PER_KEY * distinctKeys.length, 1, BITS_MAX));
    for (int key : distinctKeys) {
      for (int probe = 0; probe < PROBES; probe++) {
        bits.set(bit(key, probe));
      }
    }
  }

  long bytes() {
    return OVERHEAD_BYTES + bits.size() / Byte.SIZE;
  }

  /** Returns true only if no entry has the key. */
  boolean lacks(KeyIndex.SearchKey key) {
    return key.since() <= version
        && IntStream.range(0, PROBES).anyMatch(probe -> !bits.get(bit(key.hash(), probe)));
  }

  /** Each probe takes another 16 bits of a multiplicative hash. */
  private int bit(int key, int probe) {
    return (char) ((key * 0x9E37_79B9_7F4A_7C15L) >>> (Character.SIZE * (probe + 1))) % bits.size();
  }
}
